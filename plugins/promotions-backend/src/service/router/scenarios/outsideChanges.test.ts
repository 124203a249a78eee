import { mockCredentials } from '@backstage/backend-test-utils';
import { actionsRegistryServiceMock } from '@backstage/backend-test-utils/alpha';
import { Board } from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { ADA, createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { changeOutside } from '../../../engine/__testUtils__/changeOutside';
import { OutboxRecorder } from '../../../integrations/outbox/__testUtils__/OutboxRecorder';
import { registerActions } from '../../actions';
import { expectResponse } from '../__testUtils__/expectResponse';

const CHANGE =
  'Sam changed dev to hotfix outside Promotions (commit 4e1c0aa7).';

describeAnyDatabase('a change outside Promotions', databases => {
  /** 1.0.0 was promoted to dev, which the policy covers. */
  async function setUp(policy: object) {
    const api = await createTestApi(await databases.create());
    const { call, id } = api;
    const { id: freight } = await api.freight('1.0.0');
    await call('post', `/pipelines/${id}/promotions`)
      .send({ stage: 'dev', freight })
      .expect(201);
    await api.finish(id, 'dev');
    const created = await call('post', '/policies').send({
      name: 'dev',
      stages: ['dev'],
      ...policy,
    });
    const timeline = async () =>
      (await call('get', `/pipelines/${id}/timeline`)).body.items;
    return {
      api,
      created,
      timeline,
      change: (target?: string) =>
        changeOutside(api.access, id, {
          stage: 'dev',
          target,
          value: 'hotfix',
        }),
      async dev() {
        await api.settle();
        const { body } = await call('get', `/pipelines/${id}/board`);
        return (body as Board).stages[0];
      },
      async notifications() {
        const recorder = new OutboxRecorder(api.access);
        await until(
          async () => (await api.store.readLag(api.state.now)).outbox === 0,
        ).finally(() => recorder.stop());
        return recorder.of('changed-outside');
      },
    };
  }

  it('pauses automation, and is reported to the owners and to agents', async () => {
    const { api, change, dev, notifications } = await setUp({
      autoPromotion: true,
    });
    await change();
    await api.freight('2.0.0');
    expect(await dev()).toMatchObject({ holds: [{ reason: CHANGE }] });
    expect(await notifications()).toMatchObject([
      {
        recipients: { entityRef: ['component:default/podinfo'] },
        payload: {
          title: 'podinfo: dev no longer matches 1.0.0.',
          description: expect.stringContaining(
            `${CHANGE} Automation is paused in dev`,
          ),
        },
      },
    ]);

    const actions = actionsRegistryServiceMock();
    registerActions(actions, api);
    const act = async (action: string, input: object = {}) => {
      const { output } = await actions.invoke({
        id: `test:${action}`,
        input: { pipeline: api.id, ...input },
        credentials: mockCredentials.user(ADA),
      });
      return output as any;
    };
    expect((await act('get-status')).stages[0]).toMatchObject({
      state: 'drifted',
      serving: { version: 'hotfix', source: 'git' },
      desired: [{ version: 'hotfix', change: { author: 'Sam' } }],
      targets: [{ promoted: '1.0.0', desired: 'hotfix' }],
      next: {
        summary: `2.0.0 is ready for dev. dev no longer matches 1.0.0: ${CHANGE}`,
      },
      findings: [{ kind: 'changedOutside' }, { kind: 'paused' }],
    });
    await api.freight('hotfix');
    const keep = { stage: 'dev', freight: 'hotfix', dryRun: true };
    expect((await act('promote', keep)).decision.overwrites).toBeUndefined();
    expect(
      await act('promote', { stage: 'dev', freight: '2.0.0' }),
    ).toMatchObject({ outcome: 'created', decision: { overwrites: CHANGE } });
  });

  it('is overwritten by a policy that opts out', async () => {
    const { api, created, timeline, change, dev, notifications } = await setUp({
      autoPromotion: true,
      overwriteOutsideChanges: true,
    });
    expectResponse(created, operations.createPolicy, 201);
    expect(JSON.stringify(await timeline())).toContain(
      'overwriting changes made outside Promotions is on',
    );
    await change();
    const next = await api.freight('2.0.0');
    expect(await dev()).toMatchObject({
      holds: [],
      promotion: { freight: [next.id] },
    });
    const [{ payload }] = await notifications();
    expect(payload.description).toContain('the next promotion overwrite it');
  });

  it('is reported once for all targets', async () => {
    const { change, notifications } = await setUp({ autoRollback: true });
    await change('eu');
    await change('us');
    const [first, ...others] = await notifications();
    expect(first.payload.description).toContain('Sam changed dev/eu');
    expect(others).toEqual([]);
  });

  it('cannot be allowed by a policy without automation', async () => {
    const { created } = await setUp({
      autoPromotion: false,
      overwriteOutsideChanges: true,
    });
    expect(created.status).toBe(400);
    expect(created.text).toContain('has no effect without autoPromotion');
  });
});
