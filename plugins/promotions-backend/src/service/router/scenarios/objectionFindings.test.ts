import { explainStage } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeSqlite } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { changeOutside } from '../../../engine/__testUtils__/changeOutside';
import { OutboxRecorder } from '../../../integrations/outbox/__testUtils__/OutboxRecorder';
import {
  createWorld,
  RAISE,
  withdraw,
  World,
} from '../__testUtils__/objectionWorld';

describeSqlite('findings and notifications about objections', databases => {
  const start = async () => createWorld(await databases.create());

  /** Sends the outbox, and returns the first notification that has the text. */
  async function notificationWith({ api }: World, text: string) {
    const recorder = new OutboxRecorder(api.access);
    return until(async () =>
      recorder.notifications.find(it => JSON.stringify(it).includes(text)),
    ).finally(() => recorder.stop());
  }

  it('notifies the requester of a promotion that stops', async () => {
    const world = await start();
    const { store, engine, state } = world.api;
    const promotion = await world.promote(world.subject);
    await RAISE.rolledBack(world);
    const work = { kind: 'promotion', id: promotion.id } as const;
    const lease = await store.claimWork(work, 'worker', state.now, 9_000);
    await engine.finishPromotion(promotion, lease!.fence, 'Aborted');

    expect(await notificationWith(world, 'after this request')).toMatchObject({
      recipients: { entityRef: [promotion.requestedBy] },
    });
  });

  it('lets a promotion continue once it has landed, and reports the version', async () => {
    const world = await start();
    const { store, state } = world.api;
    const { id } = await world.promote(world.subject);
    const work = { kind: 'promotion', id } as const;
    const lease = await store.claimWork(work, 'worker', state.now, 1);
    const [step] = (await store.getPromotion(id))!.steps;
    const left = [{ revision: 'a'.repeat(40), branch: 'main' }];
    await store.saveSteps(work, lease!.fence, [
      {
        ...step,
        state: 'Succeeded',
        attempts: 1,
        left,
        finishedAt: state.now.toISOString(),
      },
    ]);
    await RAISE.rolledBack(world);
    expect((await world.read(id)).abortRequestedBy).toBeUndefined();

    await world.finish('prod');
    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'notStopped',
      needs: 'owners',
      actions: [{ kind: 'rollBack', freight: [world.first] }],
    });
    expect(JSON.stringify(await world.get('/fleet/matrix'))).toContain(
      'notStopped',
    );
    expect(await notificationWith(world, 'could be stopped')).toMatchObject({
      recipients: {
        entityRef: expect.arrayContaining(['component:default/podinfo']),
      },
      payload: { description: expect.stringContaining('Roll back prod to') },
    });

    await world.ship(world.first, 'prod');
    expect((await world.stage()).findings?.map(it => it.kind)).not.toContain(
      'notStopped',
    );
  });

  it('reports no finding for an objection that follows the release', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await RAISE.rolledBack(world);

    expect((await world.stage()).findings).toMatchObject([{ tone: 'success' }]);
  });

  it('reports a rejection of what production runs, until it is rolled back', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await RAISE.rejected(world);

    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'runsRejected',
      needs: 'owners',
      actions: [
        { kind: 'rollBack', freight: [world.first] },
        { kind: 'withdrawRejection' },
      ],
    });
    const matrix = async () => JSON.stringify(await world.get('/fleet/matrix'));
    expect((await matrix()).match(/"kind":"runsRejected"/g)).toHaveLength(1);

    await world.ship(world.first, 'prod');
    expect(await matrix()).not.toContain('runsRejected');
  });

  it('reports what production runs if a version with the same artifacts is rejected', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    const artifacts = [
      { kind: 'image', repository: 'ghcr.io/acme/app', tag: '2.0.0' },
    ];
    const { body: copy } = await world.post('freight', { artifacts });
    await world.post('rejections', { freight: copy.id, reason: 'Bad' });

    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'runsRejected',
      freight: [world.subject],
      cause: { message: `Bad. It has the same artifacts as ${copy.alias}.` },
    });
    expect(JSON.stringify(await world.get('/fleet/matrix'))).toContain(
      'runsRejected',
    );
  });

  it('gives the reason why there is no way back, and rolls back with force', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await withdraw(world, world.first);

    const { rollback, noWayBack } = await world.stage();
    expect(rollback).toBeUndefined();
    expect(noWayBack?.message).toMatch(
      /1\.0\.0.* was removed at source\. The tag was deleted\. Release a fixed/,
    );
    const query = {
      action: 'rollBack',
      pipeline: world.api.id,
      environment: 'prod',
    };
    expect((await world.get('/fleet/plan', query)).items).toMatchObject([
      { message: noWayBack!.message },
    ]);
    await RAISE.failedUpstream(world);
    expect((await world.stage('dev')).findings?.[0].actions).toMatchObject([
      { kind: 'verifyAgain' },
      { text: expect.stringContaining('The tag was deleted.') },
    ]);
    const { id } = await world.promote(world.first, 'prod', {
      rollback: true,
      force: true,
    });
    expect(await world.read(id)).not.toHaveProperty('abortRequestedBy');
  });

  it('names the rejection of a version that a commit brings in, and advises against it', async () => {
    const world = await start();
    const { api, first, subject } = world;
    await RAISE.rejected(world);
    await changeOutside(api.access, api.id, {
      stage: 'prod',
      value: '2.0.0',
      freight: [subject],
    });

    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'changedOutside',
      summary: expect.stringMatching(/2\.0\.0.* was rejected/),
      actions: [{ kind: 'restore', freight: [first] }],
    });
    expect((await world.stage()).rollback?.freight).toBe(first);
    await world.promote(first, 'prod', { rollback: true });
  });

  it('explains a version with an objection without advising its promotion', async () => {
    const world = await start();
    const { api, subject: freight } = world;
    await withdraw(world, freight);

    const board = await world.get(`/pipelines/${api.id}/board`);
    const request = { stage: 'prod', freight, dryRun: true };
    const { decision } = (await world.post('promotions', request)).body;
    expect(
      explainStage({ board, stage: await world.stage(), decision }),
    ).toMatchObject({
      summary: expect.stringContaining('should not enter prod. The tag was'),
      action: expect.stringMatching(/^Release another version/),
    });
  });
});
