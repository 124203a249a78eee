import {
  describeAnyDatabase,
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  boardStages,
  createTestEngine,
  linearPipeline,
  TestEngineOptions,
  until,
} from '@promotions/testkit/engine';
import { withConditions } from '../../planner/pass/state/conditions';
import { changeOutside } from '../../engine/__testUtils__/changeOutside';
import { changePipeline } from '../../engine/changePipeline';
import { NotificationKind } from './kinds';
import { OutboxRecorder } from '../outbox/__testUtils__/OutboxRecorder';
import { downTo } from '../../database/__testUtils__/migrations';
import { migrate } from '../../database/migrations/migrate';

const MINUTE = 60;
const DAY = 86_400;
const OWNERS = ['component:default/podinfo'];

/** `dev` has verified 1.0.0 and then 2.0.0. Alone, it is the final stage. */
async function setUp(
  databases: TestDatabases,
  stages = 1,
  options: TestEngineOptions = {},
) {
  const pipeline = linearPipeline();
  pipeline.stages = pipeline.stages.slice(0, stages);
  pipeline.stages[0].healthy = ['Healthy'];
  const setup = await createTestEngine(databases, { pipeline, ...options });
  const { engine, id, knex } = setup;
  let events = 0;
  const report = async (version: string) => {
    setup.advanceSeconds(1);
    await setup.event(`e${++events}`, 'dev', version);
    await setup.settle();
  };
  const health = async (status: string) => {
    setup.advanceSeconds(1);
    const condition = { status, message: 'HTTP 503' };
    await engine.reportCondition(id, 'dev', 'Healthy', condition, ADA);
    await setup.settle();
  };
  /** Stores what a probe reports while pods crash. */
  const crash = () =>
    changePipeline(setup.access, id, (snapshot, now) => ({
      next: withConditions(snapshot, [
        {
          stage: 'dev',
          type: 'Healthy',
          source: 'probe:argocd',
          status: 'Unknown',
          reason: 'Progressing',
          diagnosis: { health: 'notReady' },
          observedAt: now.toISOString(),
          lastTransitionAt: now.toISOString(),
        },
      ]),
      result: undefined,
    }));
  const wait = async (seconds: number) => {
    setup.advanceSeconds(seconds);
    await setup.settle();
  };
  const promote = (freight: string) =>
    engine.createPromotion(id, { stage: 'dev', freight }, ADA);
  const complete = async (version: string) => {
    await setup.finish('dev');
    await report(version);
    await health('True');
  };
  const first = await setup.freight('1.0.0');
  await promote(first);
  await complete('1.0.0');
  await promote(await setup.freight('2.0.0'));
  await complete('2.0.0');

  /** Delivers the outbox with two new senders, like replicas after a restart. */
  const deliver = async (kind: NotificationKind) => {
    const senders = [1, 2].map(() => new OutboxRecorder(setup.access));
    await until(async () => !(await knex('outbox').first()));
    await Promise.all(senders.map(sender => sender.stop()));
    return senders.flatMap(sender => sender.of(kind));
  };
  const restoreMinutes = async () => {
    const row = await knex('deployments').where({ version: '2.0.0' }).first();
    return Math.round(Number(row.restore_ms) / 1000 / MINUTE);
  };
  const actions = { report, health, crash, wait, promote, complete };
  return { ...setup, ...actions, first, deliver, restoreMinutes };
}

describeEachDatabase('trouble in a stage', databases => {
  it('notifies the owners once for each outage of a final stage', async () => {
    const { health, wait, deliver } = await setUp(databases);
    await health('False');
    expect(await deliver('stage-unhealthy')).toMatchObject([
      {
        recipients: { entityRef: OWNERS },
        payload: {
          title: 'podinfo: dev is unhealthy.',
          description: expect.stringMatching(
            /^HTTP 503\. Last change: release of 2\.0\.0 by ada at .+ UTC\. Roll back dev to 1\.0\.0\.$/,
          ),
        },
      },
    ]);
    await health('False');
    await health('Unknown');
    await health('False');
    expect(await deliver('stage-unhealthy')).toEqual([]);
    await health('True');
    await wait(MINUTE);
    await deliver('stage-unhealthy');
    await health('False');
    expect(await deliver('stage-unhealthy')).toHaveLength(1);
  });

  it('does not notify of problems from before an upgrade', async () => {
    const startTime = new Date(Date.now() - DAY * 1000).toISOString();
    const setup = await setUp(databases, 1, { startTime });
    const { knex, crash, wait, report, health, deliver } = setup;
    await crash();
    await report('9.9.9');
    await downTo(knex, '20270105000010_findings.js');
    await knex('incidents').delete();
    await knex('outbox').delete();
    await migrate(knex);

    setup.advanceSeconds(DAY + MINUTE);
    await crash();
    await wait(10 * MINUTE);
    expect((await boardStages(setup))[0].findings).toMatchObject([
      { kind: 'notReady', tone: 'danger' },
      { kind: 'drifted' },
    ]);
    const notifications = knex('outbox').where({ kind: 'notification' });
    expect(await notifications).toEqual([]);

    await health('True');
    await health('False');
    expect(await deliver('stage-unhealthy')).toHaveLength(1);
  });

  it('corrects the times to restore that an earlier release stored', async () => {
    const { knex, restoreMinutes, ...setup } = await setUp(databases);
    setup.advanceSeconds(8 * DAY);
    await setup.promote(setup.first);
    await setup.finish('dev');
    setup.advanceSeconds(15 * MINUTE);
    await setup.report('1.0.0');
    await setup.health('True');

    await downTo(knex, '20261231000085_incidents.js');
    expect(await restoreMinutes()).toBe((8 * DAY) / MINUTE + 15);
    await migrate(knex);
    expect(await restoreMinutes()).toBe(15);
  });

  it.each([
    ['its loss of health', 8 * DAY, 'False', 15],
    ['the request, if it was healthy for days', 8 * DAY, 'True', 5],
    ['its deployment, if that was recent', 60 * MINUTE, 'True', 75],
  ])(
    'measures the time to restore a rolled-back version from %s',
    async (_, workedFor, status, minutes) => {
      const setup = await setUp(databases);
      // An earlier outage that ended on its own does not count.
      await setup.health('False');
      await setup.health('True');
      setup.advanceSeconds(workedFor);
      await setup.health(status);
      setup.advanceSeconds(10 * MINUTE);
      await setup.promote(setup.first);
      setup.advanceSeconds(5 * MINUTE);
      // The stage can recover before the steps of the rollback end.
      await setup.health('True');
      await setup.complete('1.0.0');
      expect(await setup.restoreMinutes()).toBe(minutes);
    },
  );
});

describeAnyDatabase('trouble in a stage', databases => {
  it('notifies once when pods have not been ready for five minutes', async () => {
    const { crash, wait, health, deliver } = await setUp(databases);
    await crash();
    await wait(5 * MINUTE - 1);
    expect(await deliver('stage-unhealthy')).toEqual([]);
    await wait(1);
    expect(await deliver('stage-unhealthy')).toMatchObject([
      {
        recipients: { entityRef: OWNERS },
        payload: {
          title: 'podinfo: dev is not ready.',
          description:
            'Progressing. Last change: release of 2.0.0 by ada at 2026-01-10 12:00 UTC. Roll back dev to 1.0.0.',
          severity: 'high',
        },
      },
    ]);
    await health('False');
    await wait(DAY);
    expect(await deliver('stage-unhealthy')).toEqual([]);
  });

  it('does not count the time in which the backend was down', async () => {
    const { crash, wait, deliver, access, advanceSeconds } =
      await setUp(databases);
    await crash();
    advanceSeconds(60 * MINUTE);
    access.configured.upSince = access.now().toISOString();
    await wait(5 * MINUTE - 1);
    expect(await deliver('stage-unhealthy')).toEqual([]);
    await wait(1);
    expect(await deliver('stage-unhealthy')).toHaveLength(1);
  });

  it('does not report the health of an earlier stage', async () => {
    const { health, deliver } = await setUp(databases, 2);
    await health('False');
    expect(await deliver('stage-unhealthy')).toEqual([]);
  });

  it('does not report a health check that fails during a rollout', async () => {
    const { health, deliver, promote, complete, freight } =
      await setUp(databases);
    await promote(await freight('3.0.0'));
    await health('False');
    await complete('3.0.0');
    expect(await deliver('stage-unhealthy')).toEqual([]);
  });

  it('notifies the owners once each time a stage drifts', async () => {
    const { report, wait, deliver } = await setUp(databases);
    await report('9.9.9');
    await report('9.9.8');
    expect(await deliver('drift')).toMatchObject([
      {
        recipients: { entityRef: OWNERS },
        payload: {
          title: 'podinfo: dev has drifted from 2.0.0.',
          description:
            'dev reports 9.9.9. Restore 2.0.0 by promoting it to dev.',
        },
      },
    ]);
    await report('2.0.0');
    await wait(MINUTE);
    expect(await deliver('drift')).toMatchObject([
      { payload: { title: '[Resolved] podinfo: 2.0.0 is verified in dev.' } },
    ]);
    await report('9.9.9');
    expect(await deliver('drift')).toHaveLength(1);
  });

  it('does not report drift while targets follow a change in git and its revert', async () => {
    const { access, id, report, deliver } = await setUp(databases);
    await changeOutside(access, id, { stage: 'dev', value: '9.9.9' });
    await report('9.9.9');
    await changePipeline(access, id, snapshot => ({
      next: { ...snapshot, desiredStates: [] },
      result: undefined,
    }));
    await report('2.0.0');
    expect(await deliver('drift')).toEqual([]);
  });

  it('does not report success if a reviewer has replaced the version', async () => {
    const { access, id, promote, freight, ...setup } = await setUp(databases);
    await setup.deliver('promotion-ended');
    const replaced = [await freight('3.0.0')];
    const { promotion } = await promote(replaced[0]);
    await changeOutside(access, id, { stage: 'dev', value: '9.9.9', replaced });
    await setup.finish('dev');
    expect((await setup.details(promotion!)).outcome).toMatchObject({
      state: 'Superseded',
      message: 'Replaced by a change outside Promotions.',
    });
    expect(await setup.deliver('promotion-ended')).toMatchObject([
      {
        payload: {
          title: 'podinfo: 3.0.0 was replaced in dev before it was verified.',
        },
      },
    ]);
  });

  it('notifies a user whose release the next one replaces before it is verified', async () => {
    const { promote, freight, finish, deliver } = await setUp(databases);
    await deliver('promotion-ended');
    await promote(await freight('3.0.0'));
    await promote(await freight('4.0.0'));
    await finish('dev');
    await finish('dev');
    expect(await deliver('promotion-ended')).toMatchObject([
      {
        payload: {
          title: 'podinfo: 3.0.0 was replaced in dev before it was verified.',
        },
        recipients: { entityRef: ['user:default/ada'] },
      },
    ]);
  });

  it("notifies the other owners of a user's rollback", async () => {
    const { promote, complete, first, deliver } = await setUp(databases);
    await promote(first);
    await complete('1.0.0');
    expect(await deliver('rolled-back')).toMatchObject([
      {
        recipients: { entityRef: OWNERS, excludeEntityRef: [ADA.ref] },
        payload: { title: 'podinfo: dev was rolled back to 1.0.0.' },
      },
    ]);
  });
});
