import { isPermission } from '@backstage/plugin-permission-common';
import {
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  ALLOW,
  openApprovalGate,
  BEN,
  createTestApi,
  declared,
} from '@promotions/testkit/api';
import { where } from '../__testUtils__/hiddenWorld';

/** Hidden stage names that are also common words in messages. */
const WORDS =
  'a and are as be by deployment failed for freight from has in is it live no nobody not of on or promotion promotions stage the there to verification verified waiting was'.split(
    ' ',
  );

/** User-written text must never be changed. */
const reason = 'Nobody is there, so it is not for the live stage.';

const ada = { ref: ADA, kind: 'person' } as const;

describeSqlite('messages about visible stages', databases => {
  /**
   * Creates a pipeline with nearly every kind of message about `dev` and
   * `prod`.
   */
  async function setUp() {
    const [step] = declared('any', []).promotion.steps;
    const task = { id: 'smoke', steps: [step], blocking: true };
    const api = await createTestApi(await databases.create(), {
      senders: { cluster: ['s3cret'] },
      pipeline: {
        name: 'podinfo',
        origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
        stages: [
          declared('dev', [], [openApprovalGate('keys')], {
            verification: { tasks: [task] },
            promotionTasks: [{ ...task, id: 'tidy', blocking: false }],
          }),
          declared(
            'prod',
            ['dev'],
            [
              openApprovalGate('sign-off', { from: ['group:default/release'] }),
              { kind: 'noUpstreamFailure', name: 'clean' },
              { kind: 'wait', name: 'calm', duration: 3_600_000 },
            ],
          ),
          ...WORDS.map(name => declared(name, [])),
        ],
      },
    });
    const { engine, state, id, pass, settle } = api;
    state.policy = (permission, user) =>
      user === BEN && isPermission(permission, stageReadPermission)
        ? where(RESOURCE_TYPE_PROMOTIONS_STAGE, 'HAS_STAGE', {
            names: ['dev', 'prod'],
          })
        : ALLOW;
    const old = await api.freight('1.0.0');
    pass(1000);
    const young = await api.freight('1.1.0');
    const inDev = { stage: 'dev', freight: old.id };
    await engine.overrideGates(
      id,
      {
        ...inDev,
        gates: ['keys'],
        reason: 'Urgent.',
        expiresAt: new Date(state.now.getTime() + 3_600_000).toISOString(),
      },
      ada,
    );
    await engine.createPromotion(id, inDev, ada);
    await settle();
    await api.finish(id, 'dev');
    const report = async (phase: 'Started' | 'Succeeded', revision: string) => {
      pass(1000);
      await api.reports.accept(
        {
          id: `${phase}-${revision}`,
          at: state.now.toISOString(),
          pipeline: id,
          stage: 'dev',
          target: 'dev',
          revision,
          phase,
        },
        { name: 'cluster', mayReportFor: () => true },
      );
      await settle();
    };
    await report('Started', '1.0.0');
    await report('Succeeded', '1.0.0');
    for (const phase of ['Succeeded', 'Failed'] as const) {
      const { items } = await api.store.listRuns(id, {
        stage: 'dev',
        limit: 1,
      });
      const tasks = await api.store.listTasks(items[0].id);
      await api.finishTask(tasks[tasks.length - 1].id, phase);
      await settle();
    }
    await report('Succeeded', '0.0.7');
    const about = { stage: 'prod', freight: young.id };
    await engine.clearFreight(id, about, ada);
    await engine.withdrawClearing(id, about, ada);
    await engine.rejectFreight(id, { ...about, reason: 'Broken.' }, ada);
    await engine.liftRejection(id, about, ada);
    await engine.setHold(id, { stage: 'prod', origin: 'app', reason }, ada);
    await engine.createPromotion(
      id,
      { stage: 'dev', freight: young.id, request: true },
      ada,
    );
    await settle();
    return { ...api, old, young };
  }

  it('are not redacted, whatever the hidden stages are named', async () => {
    const { call, id, old, young, store } = await setUp();
    const { items } = await store.listRuns(id, { stage: 'dev', limit: 1 });
    const broken: string[] = [];

    for (const path of [
      `/pipelines/${id}/board`,
      `/pipelines/${id}/decisions?freight=${old.id}`,
      `/pipelines/${id}/decisions?freight=${young.id}`,
      `/pipelines/${id}/timeline?limit=100`,
      `/pipelines/${id}/promotions`,
      `/pipelines/${id}/runs`,
      `/runs/${items[0].id}`,
    ]) {
      const { status, text } = await call('get', path, BEN);
      expect(status).toBe(200);
      broken.push(
        ...(text.match(/"[^"]*a stage that you cannot view[^"]*"/g) ?? []).map(
          sentence => `${path}: ${sentence}`,
        ),
      );
    }

    expect(broken).toEqual([]);
    const { body } = await call('get', `/pipelines/${id}/board`, BEN);
    expect(body.stages.map(({ holds }: any) => holds)).toEqual([
      [],
      [expect.objectContaining({ reason })],
    ]);
  });
});
