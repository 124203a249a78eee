import { explainStage } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ADA,
  BEN,
  component,
  declared,
  openApprovalGate,
} from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { aPolicy } from '@promotions/testkit/engine';
import { ADMIN, EVE, requestWorld } from '../__testUtils__/requestWorld';

const ROLLBACK = { freight: '1.0.0', rollback: true, reason: 'HTTP 503' };
const like = (pattern: RegExp) => expect.stringMatching(pattern);

describeSqlite('the state of a request', databases => {
  async function setUp() {
    const world = await requestWorld(await databases.create());
    const { api, stage } = world;
    return {
      ...world,
      states: async () => (await stage()).queue.map(it => it.request?.state),
      matrix: async () => {
        await api.fleet.projector.catchUp();
        const { body } = await api.call('get', '/fleet/matrix');
        return body.items[0].cells[0].stages[0];
      },
    };
  }

  it('notifies approvers once, and again those who become approvers', async () => {
    const { requireApproval, request, notified, settle } = await setUp();
    await requireApproval([BEN]);
    await request(ROLLBACK);
    await request({ freight: '1.2.0' });
    expect(await notified()).toEqual(
      expect.arrayContaining([like(/^ben: 1.2.0 needs approval for prod./)]),
    );
    await settle();
    expect(await notified()).toEqual([]);

    await requireApproval([BEN, EVE]);

    expect((await notified()).sort()).toEqual([
      like(/^eve: 1.2.0 needs approval for prod./),
      like(
        /^eve: The rollback of prod to 1.0.0 needs approval. Requested by ada: HTTP 503/,
      ),
    ]);
  });

  it('sends one notification for two approval gates', async () => {
    const { api, request, notified } = await setUp();
    const gates = ['release', 'security'].map(name =>
      openApprovalGate(name, { from: [BEN] }),
    );
    api.state.configured.policies = [aPolicy('careful', { gates })];

    await request({ freight: '1.2.0' });

    expect(await notified()).toEqual([like(/^ben: 1.2.0 needs approval/)]);
  });

  it('names no related entity in the notification of an override', async () => {
    const billing = component('billing', 'group:default/team-b');
    const world = await requestWorld(await databases.create(), [billing]);
    const { api, request, notified, stage } = world;
    await world.release('1.2.0');
    await api.declare('billing', billing, { stages: [declared('prod', [])] });
    const gate = {
      kind: 'dependency',
      name: 'api',
      relation: 'dependsOn',
      stage: 'prod',
    } as const;
    api.state.configured.policies = [aPolicy('careful', { gates: [gate] })];

    // A rollback would not wait for its dependencies, but an unverified version does.
    await request({ freight: '1.2.0' });

    const [{ decision }] = (await stage()).queue;
    expect(JSON.stringify(decision)).toContain('billing');
    const messages = await notified();
    expect(messages).toEqual([like(/^admins: .*needs an override/)]);
    expect(messages[0]).not.toContain('billing');
  });

  it('is rejected, and asks for no override, if an approver rejects a rollback', async () => {
    const world = await setUp();
    const { requireApproval, request, decide, notified, inbox, states } = world;
    await requireApproval([BEN]);
    await request(ROLLBACK);
    await notified();

    await decide('1.0.0', 'reject', BEN).expect(200);

    expect(await states()).toEqual(['rejected']);
    expect(await inbox(ADMIN)).toEqual([]);
    expect(await notified()).toEqual([
      like(/^ben: The rollback of prod to 1.0.0 was rejected by ben/),
      like(
        /^ada: The rollback of prod to 1.0.0 was rejected. Rejected by ben \(Not today\).* If the request is no longer needed, withdraw it.$/,
      ),
    ]);
    expect(await world.matrix()).toMatchObject({
      waiting: [],
      findings: [{}, { kind: 'requestRejected', needs: 'requester' }],
    });

    const again = { ...ROLLBACK, request: true, requestOverride: true };
    const { body } = await world.promote(again).expect(409);
    expect(body.error.message).toMatch(
      /^Rejected by ben.* Withdraw the request/,
    );
    await request(ROLLBACK, EVE);
    expect(await states()).toEqual(['needsOverride']);
    expect((await world.matrix()).waiting).toMatchObject([
      { version: '1.0.0' },
    ]);
  });

  it('notifies the requester of a rejected version', async () => {
    const { freeze, request, post, at, notified } = await setUp();
    await freeze(true, '2026-12-24T00:00:00Z');
    await request({ freight: '1.2.0' });
    expect(await notified()).toEqual([]);

    await post(at('/rejections'), { freight: '1.2.0', reason: 'Slow' }, BEN);

    expect(await notified()).toEqual([
      like(
        /^ada: The promotion of 1.2.0 to prod was rejected. Rejected by ben: Slow/,
      ),
    ]);
  });

  it('puts a live request before an older, rejected one', async () => {
    const { api, requireApproval, request, decide, stage } = await setUp();
    await requireApproval([BEN]);
    await request({ freight: '1.2.0' });
    await api.freight('1.3.0');
    const live = await request({ freight: '1.3.0' });

    await decide('1.2.0', 'reject', BEN).expect(200);

    const { queue, findings = [] } = await stage();
    expect(queue[0].id).toBe(live.id);
    expect(findings.map(it => it.kind).join()).toMatch(
      /needsApproval,requestRejected/,
    );
  });

  it('notifies the owners if what a policy would promote is rejected', async () => {
    const { requireApproval, decide, notified, matrix } = await setUp();
    await requireApproval([BEN], { autoPromotion: true });
    expect(await notified()).toEqual([like(/^ben: 1.2.0 needs approval/)]);

    await decide('1.2.0', 'reject', BEN).expect(200);

    expect(await notified()).toEqual([
      like(/^ben: The promotion of 1.2.0 to prod was rejected by ben/),
      like(
        /^podinfo: The promotion of 1.2.0 to prod was rejected. .*Not today/,
      ),
    ]);
    const tile = await matrix();
    expect([tile.waiting, tile.promotable]).toEqual([[], undefined]);
  });

  it('notifies the owners if the only approver created the version', async () => {
    const { api, at, post, requireApproval, notified, settle } = await setUp();
    await post(at('/rejections'), { freight: '1.2.0', reason: 'Slow' });
    await requireApproval([EVE], { autoPromotion: true });

    const artifacts = [{ kind: 'generic', name: 'app', version: '1.3.0' }];
    await post(at('/freight'), { artifacts }, EVE).expect(201);

    expect(await notified()).toEqual([
      like(
        /^podinfo: The requirements for the promotion of 1.3.0 to prod cannot be met. The requirement careful\/release of prod needs more approvers/,
      ),
    ]);
    api.pass(600_000);
    await settle();
    expect(await notified()).toEqual([]);
  });

  it('tells the requester and the owners what would meet it', async () => {
    const { requireApproval, request, notified, stage, matrix } = await setUp();
    await requireApproval([BEN]);
    const { suggestion } = await stage(BEN);
    expect(suggestion?.requirements.at(-1)?.message).toBe(
      'Every approver (ben) must approve, but one of them would be requesting it, and cannot also approve it. Ask a user who is not an approver to request it.',
    );

    await request({ freight: '1.2.0' }, BEN);

    expect(await notified()).toEqual([
      like(
        /^podinfo, ben: .* cannot be met. .*Ask a user who is not an approver/,
      ),
    ]);
    expect((await matrix()).waiting).toEqual([]);
  });

  it('loses its pause when it is withdrawn, even if it marks nothing', async () => {
    const { requireApproval, request, post, stage } = await setUp();
    await requireApproval([BEN], { autoPromotion: true });
    const { id } = await request({ ...ROLLBACK, mark: false });
    expect((await stage()).holds).toHaveLength(1);

    await post(`/promotions/${id}/withdraw`).expect(200);

    expect((await stage()).holds).toEqual([]);
  });

  it('has the reason of the user who renews it', async () => {
    const { freeze, request, post, stage } = await setUp();
    await freeze(true);
    const { id } = await request(ROLLBACK);
    await post(`/promotions/${id}/decline`, { comment: 'No' }, ADMIN);

    await request({ ...ROLLBACK, reason: 'Still down' }, BEN);

    expect((await stage()).queue).toMatchObject([
      { id, requestedBy: BEN, reason: 'Still down' },
    ]);
  });

  it('is declined until another user requests it', async () => {
    const world = await setUp();
    const { freeze, request, post, notified, inbox, states, stage } = world;
    await freeze(true);
    const { id } = await request(ROLLBACK);
    expect(await notified()).toEqual([
      like(
        /^admins: The rollback of prod to 1.0.0 needs an override. Requested by ada: HTTP 503/,
      ),
    ]);
    const [{ freight, overridable: gates }] = await inbox(ADMIN);
    const decline = () =>
      post(`/promotions/${id}/decline`, { comment: 'Fix it' }, ADMIN);

    await decline().expect(200);

    expect(await inbox(ADMIN)).toEqual([]);
    expect(await notified()).toEqual([
      like(/^admins: The rollback .* was declined by root. .*Fix it/),
      like(/^ada: The override for .* was declined. By root: Fix it./),
    ]);
    const expiresAt = '2099-01-01T00:00:00Z';
    const override = { stage: 'prod', freight: freight.id, gates, expiresAt };
    const late = [
      await decline(),
      await post(world.at('/overrides'), {
        ...override,
        reason: 'Go',
        promotionId: id,
      }),
    ];
    expect(late.map(({ body }) => body.error.message)).toEqual([
      like(/Declined by root/),
      like(/Declined by root/),
    ]);

    await request(ROLLBACK, BEN);
    expect(await notified()).toEqual([like(/^admins: .* Requested by ben/)]);
    await decline().expect(200);
    await freeze(false);
    expect(await states()).toEqual(['declined']);
    await world.promote(ROLLBACK).expect(200);
    expect((await stage()).promotion?.id).toBe(id);
  });

  it('is taken over while another requirement is unmet', async () => {
    const { requireApproval, request, freeze, promote, stage } = await setUp();
    await requireApproval([BEN]);
    await request({ freight: '1.2.0' }, BEN);
    await freeze(true);

    await promote({ freight: '1.2.0', request: true }, EVE).expect(200);

    expect((await stage()).queue[0].requestedBy).toBe(EVE);
  });

  describe('of a declined rollback', () => {
    async function declined() {
      const world = await setUp();
      await world.freeze(true);
      const { id } = await world.request(ROLLBACK);
      await world.post(`/promotions/${id}/decline`, {}, ADMIN).expect(200);
      return { ...world, id };
    }

    it('is not renewed by a request that rules out a rollback', async () => {
      const { freeze, promote, states } = await declined();
      await freeze(false);
      await promote({ freight: '1.0.0', rollback: false, request: true });
      expect(await states()).toEqual(['declined']);
    });

    it('is not renewed by its requester, who must withdraw it first', async () => {
      const { id, freeze, promote, post, states } = await declined();
      await freeze(false);
      const again = { ...ROLLBACK, request: true };
      const preview = await promote({ ...again, dryRun: true }).expect(200);
      expect(preview.body.effect).toEqual({
        kind: 'refuse',
        message: 'Declined by root. Withdraw the request, and make it again.',
      });
      await promote(again).expect(409);
      expect(await states()).toEqual(['declined']);

      await post(`/promotions/${id}/withdraw`).expect(200);
      expect((await promote(again)).body.promotion.phase).toBe('Running');
    });

    it('does not wait for approval in the matrix', async () => {
      const { requireApproval, matrix } = await declined();
      await requireApproval([BEN]);
      expect((await matrix()).waiting).toEqual([]);
    });

    it('is overridden only by a user who requests that again', async () => {
      const { id, promote, stage } = await declined();
      const body = { ...ROLLBACK, override: ['freeze/incident'] };
      const late = await promote(body, ADMIN).expect(409);
      expect(late.body.error.message).toMatch(/^Declined by root/);

      await promote({ ...body, requestOverride: true }, ADMIN).expect(200);
      expect((await stage()).promotion?.id).toBe(id);
    });

    it('is replaced by an automatic rollback', async () => {
      const { api, id, freeze, health, stage } = await declined();
      api.state.configured.policies = [aPolicy('safe', { autoRollback: true })];
      await freeze(false);

      await health('False');
      api.pass(1_800_000);
      await health('False');

      expect(await stage()).toMatchObject({
        promotion: { trigger: 'policy' },
        queue: [],
        lastPromotion: { id, message: 'Superseded by an automatic rollback.' },
      });
    });

    it('does not mark the running version', async () => {
      const { promote, request } = await declined();
      const warnings = async () =>
        (await promote({ freight: '1.1.0', dryRun: true })).body.decision
          .warnings;
      expect(await warnings()).toBeUndefined();

      await request(ROLLBACK, BEN);

      expect(await warnings()).toMatchObject([
        { message: like(/^Rolled back in prod/) },
      ]);
    });
  });

  describe('of a rollback whose stage recovers', () => {
    async function recovered() {
      const world = await setUp();
      await world.health('False');
      await world.freeze(true);
      const { id } = await world.request(ROLLBACK);
      await world.notified();
      await world.health('True');
      return { ...world, id };
    }

    it('is outdated, and starts only once it is confirmed', async () => {
      const { id, notified, inbox, freeze, states, post } = await recovered();
      expect((await notified()).sort()).toEqual([
        like(/^ada: .* needs confirmation. prod has recovered/),
        like(/^admins: .* no longer waits for an override. prod has recovered/),
      ]);
      expect(await inbox(ADMIN)).toEqual([]);

      await freeze(false);
      expect(await states()).toEqual(['outdated']);

      const { body } = await post(`/promotions/${id}/confirm`).expect(200);
      expect(body.phase).toBe('Running');
      const late = await post(`/promotions/${id}/withdraw`, undefined, BEN);
      expect(late.body.error.message).toBe('The rollback has already started.');
    });

    it('pauses automation again once it is confirmed, although it still waits', async () => {
      const world = await setUp();
      const { health, request, post, stage } = world;
      await world.requireApproval([BEN], { autoPromotion: true });
      await health('False');
      const { id } = await request(ROLLBACK);
      await health('True');
      expect((await stage()).holds).toEqual([]);

      const { body } = await post(`/promotions/${id}/confirm`).expect(200);

      expect(body.phase).toBe('Pending');
      expect(body.rollback.calledOff).toBeUndefined();
      expect((await stage()).holds).toMatchObject([{ after: 'rollback' }]);

      await post(`/promotions/${id}/withdraw`).expect(200);
      expect((await stage()).holds).toEqual([]);
    });

    it.each([
      ['confirm', 'was confirmed by ada'],
      ['withdraw', 'was withdrawn by ada'],
    ])('closes its notification on %s', async (action, outcome) => {
      const { id, notified, freeze, post } = await recovered();
      await freeze(false);
      await notified();

      await post(`/promotions/${id}/${action}`).expect(200);

      expect(await notified()).toContainEqual(
        like(
          new RegExp(`^ada: The rollback .* ${outcome}.* needs confirmation`),
        ),
      );
    });

    it('leads the explanation of its version', async () => {
      const { api, stage } = await recovered();
      const path = `/pipelines/${api.id}/board`;
      const { body: board } = await api.call('get', path);
      const own = await stage();
      const [{ decision }] = own.queue;

      expect(explainStage({ board, stage: own, decision })).toMatchObject({
        summary: like(/needs confirmation/),
        action: like(/confirm it/),
      });
    });

    it('is not confirmed by a request that rules out a rollback', async () => {
      const { freeze, promote, states } = await recovered();
      await freeze(false);
      await promote({ freight: '1.0.0', rollback: false, request: true });
      expect(await states()).toEqual(['outdated']);
    });

    it('cannot be confirmed once another user has withdrawn it', async () => {
      const { id, post } = await recovered();
      await post(`/promotions/${id}/withdraw`, undefined, BEN).expect(200);
      const late = await post(`/promotions/${id}/confirm`).expect(409);
      expect(late.body.error.message).toMatch(
        /already ended. Withdrawn by ben/,
      );
    });

    it('is live again if the problem returns', async () => {
      const { id, health, freeze, states, stage } = await recovered();
      await health('False');
      expect(await states()).toEqual(['needsOverride']);
      await freeze(false);
      expect((await stage()).promotion?.id).toBe(id);
    });

    it('is confirmed by a later override', async () => {
      const { id, promote, stage } = await recovered();
      await promote({ ...ROLLBACK, override: ['freeze/incident'] }, ADMIN);
      expect((await stage()).promotion).toMatchObject({ id, requestedBy: ADA });
    });

    it('is outdated if the release was stalled', async () => {
      const { api, release, settle, freeze, request, health, states } =
        await setUp();
      await release('1.2.0');
      api.pass(3_600_000);
      await settle();
      await freeze(true);
      await request({ freight: '1.1.0', rollback: true });
      expect(await states()).toEqual(['needsOverride']);

      await health('True');
      await freeze(false);

      expect(await states()).toEqual(['outdated']);
    });

    it('stays live if the stage was healthy at the request', async () => {
      const { health, freeze, request, states } = await setUp();
      await freeze(true);
      await request(ROLLBACK);
      await health('False');
      await health('True');
      expect(await states()).toEqual(['needsOverride']);
    });
  });

  it('reminds only the approvers of requests that were stored without a state', async () => {
    const world = await setUp();
    const { api, requireApproval, request, decide, notified, settle } = world;
    await requireApproval([BEN]);
    await world.freeze(true, '2026-12-24T00:00:00Z');
    await request(ROLLBACK);
    await request({ freight: '1.2.0' });
    await api.knex('promotions').update({ request: null });
    await api.knex('incidents').delete();
    await api.knex('outbox').delete();
    await api.knex('pipelines').increment('revision');
    await api.knex('incidents').insert({
      pipeline_id: api.id,
      stage: '',
      kind: 'upgrade',
      freight: '[]',
      started_at: api.state.now.getTime(),
    });

    await settle();

    expect(await world.states()).toEqual(['needsOverride', 'needsApproval']);
    expect(await notified()).toEqual([like(/^ben: /), like(/^ben: /)]);
    await decide('1.2.0', 'reject', BEN).expect(200);
    expect(await notified()).toEqual([
      like(/^ben: .* was rejected/),
      like(/^ada: .* was rejected/),
    ]);
  });
});
