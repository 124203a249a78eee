import { mockCredentials } from '@backstage/backend-test-utils';
import { actionsRegistryServiceMock } from '@backstage/backend-test-utils/alpha';
import { isPermission } from '@backstage/plugin-permission-common';
import {
  Board,
  gateApprovePermission,
  gateOverridePermission,
  InboxItem,
  promotionCreatePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { wayBack } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ADA,
  ALLOW,
  BEN,
  component,
  createTestApi,
  declared,
  DENY,
  openApprovalGate,
} from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { aFreeze, aPolicy } from '@promotions/testkit/engine';
import { registerActions } from '../../actions';

const ADMIN = 'user:default/root';
const ADMINS = 'group:default/admins';
const FREEZE = 'freeze/incident';
const ROLLBACK = { freight: '1.0.0', rollback: true, reason: 'HTTP 503' };
const REQUEST = { request: true, requestOverride: true };

describeSqlite('requests for an override', databases => {
  /** prod runs 1.1.0. The admin may only override, and the others may not. */
  async function setUp() {
    const entity = component('podinfo', 'group:default/team-a');
    const users = ['ada', 'ben'].map(it => ({
      ...component(it),
      kind: 'User',
    }));
    const api = await createTestApi(await databases.create(), {
      entities: [entity, ...users],
      pipeline: {
        name: 'podinfo',
        origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
        stages: [declared('prod', [], [], { targets: [] })],
      },
    });
    Object.assign(api.state.configured, {
      contacts: { promote: [], override: [ADMINS] },
    });
    api.state.policy = (permission, user) => {
      const denied =
        user === ADMIN
          ? [promotionCreatePermission, gateApprovePermission]
          : [gateOverridePermission];
      return denied.some(it => isPermission(permission, it)) ? DENY : ALLOW;
    };
    const at = (path: string) => `/pipelines/${api.id}${path}`;
    const promote = (body: object, user = ADA) =>
      api
        .call('post', at('/promotions'), user)
        .send({ stage: 'prod', ...body });
    for (const freight of ['1.0.0', '1.1.0']) {
      await api.freight(freight);
      await promote({ freight }).expect(201);
      await api.finish(api.id, 'prod');
      api.pass(1000);
    }
    await api.freight('1.2.0');
    return {
      api,
      at,
      promote,
      freeze: (to?: string) => {
        api.state.configured.freezes = [
          aFreeze('incident', { windows: [{ to }] }),
        ];
      },
      requireApproval: (count: number) => {
        const options = { count, from: [ADA, BEN], preventSelfApproval: true };
        const gate = openApprovalGate('release', options);
        api.state.configured.policies = [aPolicy('careful', { gates: [gate] })];
      },
      inbox: async (user: string): Promise<InboxItem[]> =>
        (await api.call('get', '/inbox', user).expect(200)).body.items,
      prod: async (user: string) =>
        ((await api.call('get', at('/board'), user)).body as Board).stages[0],
      override: ({ freight, overridable, promotion, decision }: InboxItem) =>
        api.call('post', at('/overrides'), ADMIN).send({
          stage: 'prod',
          freight: freight.id,
          gates: overridable,
          reason: 'Agreed',
          promotionId: promotion!.id,
          expiresAt: '2099-01-01T00:00:00Z',
          plan: decision.plan,
        }),
    };
  }

  it.each([
    ['without an end', undefined],
    ['with an end', '2026-12-24T00:00:00Z'],
  ])('reach only those who can override a freeze %s', async (_, end) => {
    const { promote, freeze, inbox, prod, override } = await setUp();
    freeze(end);
    await promote(ROLLBACK).expect(409);
    const preview = await promote({ ...ROLLBACK, dryRun: true });
    expect(preview.body.overriders).toEqual([ADMINS]);

    const { body } = await promote({ ...ROLLBACK, ...REQUEST }).expect(201);

    expect(body).toMatchObject({
      promotion: { phase: 'Pending' },
      overriders: [ADMINS],
    });
    expect(wayBack(await prod(BEN))).toBeDefined();
    expect(await inbox(BEN)).toEqual([]);
    const items = await inbox(ADMIN);
    expect(items).toMatchObject([
      { gates: [], overridable: [FREEZE], promotion: { reason: 'HTTP 503' } },
    ]);

    await override(items[0]).expect(201);

    expect((await prod(ADA)).promotion?.id).toBe(body.promotion.id);
    expect(await inbox(ADMIN)).toEqual([]);
    const conflict = await promote({ freight: '1.2.0', seen: ['1.1.0'] });
    expect(conflict.body.error.message).toMatch(
      'prod is being rolled back to 1.0.0.',
    );
  });

  it('are not made by `request` alone if the rollback is blocked', async () => {
    const { promote, freeze, prod } = await setUp();
    freeze();
    await promote({ ...ROLLBACK, request: true }).expect(409);
    expect((await prod(ADA)).queue).toEqual([]);
  });

  it('are not made by a new version, which waits or is refused', async () => {
    const { promote, freeze, inbox } = await setUp();
    freeze();
    await promote({ freight: '1.2.0', ...REQUEST }).expect(409);
    freeze('2026-12-24T00:00:00Z');
    await promote({ freight: '1.2.0', ...REQUEST }).expect(201);
    expect(await inbox(ADMIN)).toEqual([]);
  });

  it('are made by a restore and by a retry', async () => {
    const { api, promote, freeze, inbox } = await setUp();
    const { body } = await promote({ freight: '1.2.0' }).expect(201);
    await api.finish(api.id, 'prod', 'Failed');
    freeze();
    const restore = await promote({ freight: '1.1.0', dryRun: true });
    expect(restore.body.overriders).toEqual([ADMINS]);
    const retry = `/promotions/${body.promotion.id}/retry`;
    expect((await api.call('get', retry)).body.overriders).toEqual([ADMINS]);

    await api.call('post', retry).send({ request: true }).expect(409);
    await api.call('post', retry).send(REQUEST).expect(201);

    expect(await inbox(ADMIN)).toMatchObject([{ overridable: [FREEZE] }]);
  });

  it('cannot pass a rejection of the version', async () => {
    const { api, at, promote, freeze } = await setUp();
    freeze();
    await api
      .call('post', at('/rejections'))
      .send({ freight: '1.0.0', stage: 'prod', reason: 'Insecure' });
    const { status } = await promote({ ...ROLLBACK, ...REQUEST });
    expect(status).toBe(409);
  });

  it('override nothing once the request is aborted', async () => {
    const { api, promote, freeze, inbox, prod, override } = await setUp();
    freeze();
    await promote({ ...ROLLBACK, ...REQUEST }).expect(201);
    const [item] = await inbox(ADMIN);
    await api
      .call('post', `/promotions/${item.promotion!.id}/abort`)
      .expect(200);

    await override(item).expect(409);

    expect((await prod(ADMIN)).overrides).toEqual([]);
  });

  it('leave an approval to the approvers', async () => {
    const { promote, freeze, requireApproval, inbox, override } = await setUp();
    requireApproval(1);
    freeze();
    await promote({ ...ROLLBACK, ...REQUEST }).expect(201);
    const [item] = await inbox(ADMIN);
    expect(item).toMatchObject({ gates: [], overridable: [FREEZE] });

    await override(item).expect(201);

    expect(await inbox(ADMIN)).toEqual([]);
    expect(await inbox(BEN)).toMatchObject([{ gates: ['careful/release'] }]);
  });

  it('cover two approvals from two users, one of whom is the requester', async () => {
    const { promote, requireApproval, inbox, prod } = await setUp();
    requireApproval(2);
    const other = await promote(
      { ...ROLLBACK, dryRun: true },
      'user:default/eve',
    );
    expect(other.body.overriders).toBeUndefined();

    await promote({ ...ROLLBACK, ...REQUEST }).expect(201);

    const stage = await prod(BEN);
    expect(stage.queue[0].message).toMatch(/^Every approver .* must approve/);
    expect(wayBack(stage)).toBeDefined();
    expect(await inbox(ADMIN)).toMatchObject([
      { overridable: ['careful/release'] },
    ]);

    await promote({ ...ROLLBACK, request: true }, BEN).expect(200);
    expect((await prod(BEN)).queue).toMatchObject([{ requestedBy: ADA }]);
    await promote({ ...ROLLBACK, request: true }, 'user:default/eve');
    expect(await inbox(ADA)).toMatchObject([{ gates: ['careful/release'] }]);
    expect(await inbox(ADMIN)).toEqual([]);
  });

  it("are offered by the agents' rollback", async () => {
    const { api, freeze } = await setUp();
    freeze();
    const actions = actionsRegistryServiceMock();
    registerActions(actions, api);
    const rollBack = (requestOverride: boolean) =>
      actions.invoke({
        id: 'test:rollback',
        input: {
          pipeline: api.id,
          stage: 'prod',
          request: true,
          requestOverride,
        },
        credentials: mockCredentials.user(ADA),
      });

    await expect(rollBack(false)).rejects.toThrow('to request an override');
    expect((await rollBack(true)).output).toMatchObject({
      promotion: { phase: 'Pending' },
      overriders: [ADMINS],
    });
  });
});
