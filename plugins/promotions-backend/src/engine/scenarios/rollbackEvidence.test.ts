import {
  findingsOf,
  stageState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  aPolicy,
  createTestEngine,
  linearPipeline,
  TestEngineOptions,
} from '@promotions/testkit/engine';
import { withConditions } from '../../planner/pass/state/conditions';
import { releaseActions } from '../__testUtils__/releaseActions';
import { changePipeline } from '../changePipeline';

const windows = [
  { from: '2026-01-10T12:01:00.000Z', to: '2026-01-10T13:00:00.000Z' },
];

describeAnyDatabase('the evidence for an automatic rollback', databases => {
  /** dev has run 1.0.0 and runs 2.0.0. The grace period is the default minute. */
  async function start(options: TestEngineOptions = {}) {
    const pipeline = linearPipeline();
    pipeline.stages[0].healthy = ['Healthy'];
    const setup = await createTestEngine(databases, {
      policies: [aPolicy('safe', { autoRollback: true })],
      pipeline,
      ...options,
    });
    const dev = releaseActions(setup);
    for (const version of ['1.0.0', '2.0.0']) {
      await dev.release(version, 'dev');
      await dev.health('dev', 'True');
    }
    const refusals = async () =>
      (await setup.timelineEntries('rollback.refused')).map(e => e.message);
    return { setup, dev, refusals };
  }

  it('must last for the grace period, and is recorded', async () => {
    const { setup, dev } = await start();
    await dev.health('dev', 'False');
    const since = setup.access.now().toISOString();
    await dev.wait(59);
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);
    expect(await setup.condition('RolledBack')).toMatchObject({
      reason: 'GracePeriod',
    });

    await dev.wait(1);
    const [rollback] = await setup.promotions('dev');
    expect(dev.versionOf(rollback.freight[0])).toBe('1.0.0');
    expect(rollback.rollback).toMatchObject({
      from: [await dev.freight('2.0.0')],
      evidence: {
        cause: 'health',
        since,
        condition: { type: 'Healthy', status: 'False' },
      },
    });
  });

  it('waits for a poll of the controller, which it requests', async () => {
    const { setup, dev } = await start();
    const changes = [{ from: [], to: [], sameVersion: false }];
    const poll = () =>
      changePipeline(setup.access, setup.id, (snapshot, now) => ({
        result: undefined,
        next: withConditions(snapshot, [
          {
            stage: 'dev',
            type: 'Applied',
            status: 'True',
            source: 'probe:flux',
            diagnosis: { changes },
            observedAt: now.toISOString(),
            lastTransitionAt: now.toISOString(),
          },
        ]),
      }));
    await poll();
    const written = jest.spyOn(setup.access, 'written');

    await dev.health('dev', 'False');
    expect(written.mock.lastCall?.[1].stagesToProbe).toEqual(['dev']);
    await dev.wait(120);
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);
    await poll();
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0', '1.0.0']);
  });

  it('is only reported if the release is days old', async () => {
    const { setup, dev } = await start();
    await dev.wait(4 * 86_400);
    await dev.health('dev', 'False');
    await dev.wait(60);
    expect(await setup.condition('RolledBack')).toMatchObject({
      reason: 'NotPossible',
      message: expect.stringContaining('more than a day old'),
    });
  });

  it('counts from the first failure if health is unknown in between', async () => {
    const { dev } = await start();
    await dev.health('dev', 'False');
    await dev.wait(45);
    await dev.health('dev', 'Unknown');
    await dev.wait(60);
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);
    await dev.health('dev', 'False');
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0', '1.0.0']);
  });

  it('resets the grace period whenever the stage recovers', async () => {
    const { setup, dev } = await start();
    for (const recovery of ['True', 'True']) {
      await dev.health('dev', 'False');
      await dev.wait(45);
      await dev.health('dev', recovery);
    }
    await dev.wait(600);
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);
    expect(await setup.condition('RolledBack')).toMatchObject({
      reason: 'Over',
    });
  });

  it('must be about the running version', async () => {
    const { dev } = await start();
    await dev.health('dev', 'False', '1.0.0');
    await dev.wait(600);
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);
    expect(findingsOf(await dev.board('dev'))[0].kind).toBe('healthUnknown');
  });

  it('is inconclusive while the target runs another version', async () => {
    const { dev, refusals } = await start();
    await dev.freight('9.9.9');
    await dev.report('9.9.9', 'dev');
    await dev.health('dev', 'False');
    await dev.wait(600);
    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);
    expect(await refusals()).toEqual([expect.stringContaining('9.9.9')]);
  });

  it('triggers one rollback, then leaves the stage to users', async () => {
    const { setup, dev, refusals } = await start();
    await dev.release('3.0.0', 'dev');
    await dev.health('dev', 'True');
    await dev.health('dev', 'False');
    await dev.wait(60);
    await dev.arrive('2.0.0', 'dev');
    await dev.health('dev', 'True');
    await dev.health('dev', 'False');
    await dev.wait(600);
    await dev.wait(600);
    expect(await dev.history('dev')).toEqual([
      '1.0.0',
      '2.0.0',
      '3.0.0',
      '2.0.0',
    ]);
    expect(await refusals()).toEqual([]);
    expect(await setup.condition('RolledBack')).toMatchObject({
      reason: 'Promoted',
    });
  });

  it('is withdrawn if the stage recovers while the rollback waits', async () => {
    const { setup, dev } = await start({
      freezes: [aFreeze('release', { windows })],
    });
    await dev.health('dev', 'False');
    await dev.wait(120);
    expect((await setup.promotions('dev'))[0].phase).toBe('Pending');
    await dev.health('dev', 'True');
    await dev.wait(3_600);
    expect((await setup.promotions('dev'))[0].phase).toBe('Aborted');
    expect((await setup.snapshot()).holds).toEqual([]);
    expect((await dev.status('2.0.0')).rolledBackFrom).toBeUndefined();
  });

  it('survives an unknown status while the rollback waits, but not a hold', async () => {
    const { setup, dev } = await start({
      freezes: [aFreeze('release', { windows })],
    });
    const phase = async () => (await setup.promotions('dev'))[0].phase;
    await dev.health('dev', 'False');
    await dev.wait(120);
    await dev.health('dev', 'Unknown');
    expect(await phase()).toBe('Pending');
    await setup.engine.setHold(setup.id, { stage: 'dev', origin: 'app' }, ADA);
    await dev.health('dev', 'False');
    await dev.wait(3_600);
    expect(await phase()).toBe('Aborted');
  });

  it("notifies users if the rollback's version is rejected meanwhile", async () => {
    const { setup, dev, refusals } = await start({
      freezes: [aFreeze('release', { windows })],
    });
    await dev.health('dev', 'False');
    await dev.wait(120);
    const rejection = { freight: await dev.freight('1.0.0'), reason: 'CVE' };
    await setup.engine.rejectFreight(setup.id, rejection, ADA);
    expect((await setup.promotions('dev'))[0].phase).toBe('Aborted');
    expect(await refusals()).toHaveLength(1);
  });

  describe('when a new version fails to deploy', () => {
    it('restores the running version after a promotion that had changed the stage', async () => {
      const { setup, dev } = await start();
      const { promotion } = await dev.request('3.0.0', 'dev');
      await dev.interrupt('dev', 'Failed', 'Changed');
      await dev.health('dev', 'False');
      await dev.wait(60);
      const [restore] = await setup.promotions('dev');
      expect(restore.rollback).toMatchObject({
        from: [await dev.freight('3.0.0')],
        evidence: { cause: 'promotion', promotionId: promotion?.id },
      });
      await dev.arrive('2.0.0', 'dev');
      await dev.wait(600);
      expect(await dev.history('dev')).toEqual([
        '1.0.0',
        '2.0.0',
        '3.0.0',
        '2.0.0',
      ]);
      expect((await dev.status('2.0.0')).rolledBackFrom).toBeUndefined();
      expect((await dev.status('3.0.0')).rolledBackFrom).toHaveProperty('dev');
    });

    it.each([
      ['Failed', undefined],
      ['Failed', 'Unknown'],
      ['Aborted', 'Changed'],
    ] as const)(
      'does not roll back a healthy stage: %s, desired state %s',
      async (phase, desiredState) => {
        const { dev } = await start();
        await dev.request('3.0.0', 'dev');
        await dev.interrupt('dev', phase, desiredState);
        await dev.wait(600);
        expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0', '3.0.0']);
      },
    );

    it('blames no version for an outage, if it is unknown whether it changed the stage', async () => {
      const { dev } = await start();
      await dev.request('3.0.0', 'dev');
      await dev.interrupt('dev', 'Failed', 'Unknown');
      await dev.wait(3 * 3600);
      await dev.health('dev', 'False');
      await dev.wait(60);
      expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0', '3.0.0']);
      expect(findingsOf(await dev.board('dev'))[0].actions).toMatchObject([
        { kind: 'investigate' },
        { kind: 'rollBack', freight: [await dev.freight('2.0.0')] },
      ]);
    });

    it('is what a manual rollback undoes, too', async () => {
      const { dev } = await start();
      await dev.request('3.0.0', 'dev');
      await dev.interrupt('dev', 'Aborted', 'Changed');
      const wayBack = async () =>
        dev.versionOf((await dev.board('dev')).rollback!.freight);
      expect(await wayBack()).toBe('2.0.0');

      await dev.request('2.0.0', 'dev', { rollback: true });
      await dev.arrive('2.0.0', 'dev');
      expect((await dev.status('3.0.0')).rolledBackFrom).toHaveProperty('dev');
      expect((await dev.status('2.0.0')).rolledBackFrom).toBeUndefined();
      const { noWayBack } = await dev.board('dev');
      expect(dev.versionOf(noWayBack!.freight!)).toBe('1.0.0');
    });

    it('does not undo an aborted change days later', async () => {
      const { dev } = await start();
      await dev.request('3.0.0', 'dev');
      await dev.interrupt('dev', 'Aborted', 'Changed');
      await dev.wait(3 * 86_400);
      await dev.health('dev', 'False');
      await dev.wait(60);
      expect((await dev.history('dev')).at(-1)).toBe('3.0.0');
    });

    it('does not blame the running version after an abort', async () => {
      const { dev } = await start();
      await dev.request('3.0.0', 'dev');
      await dev.interrupt('dev', 'Aborted', 'Changed');
      await dev.health('dev', 'False');
      await dev.wait(600);
      expect((await dev.history('dev')).at(-1)).toBe('2.0.0');
    });

    it('reports which version still runs, and returns to it although it is not verified', async () => {
      const { dev } = await start();
      await dev.release('2.5.0', 'dev');
      await dev.request('3.0.0', 'dev');
      await dev.arrive('2.5.0', 'dev');
      await dev.report('3.0.0', 'dev', 'Failed');
      const board = await dev.board('dev');
      expect(stageState(findingsOf(board))[0]).toBe('deployFailed');
      expect(dev.versionOf(board.targets[0].state?.running)).toBe('2.5.0');

      // A controller that repeats its error does not extend the grace period.
      await dev.wait(40);
      await dev.report('3.0.0', 'dev', 'Failed');
      await dev.wait(20);
      expect((await dev.history('dev')).at(-1)).toBe('2.5.0');
    });

    it('restores the desired state after the controller has undone the deployment', async () => {
      const { setup, dev } = await start();
      await dev.request('3.0.0', 'dev');
      await setup.finish('dev');
      await dev.report('3.0.0', 'dev', 'Failed');
      await dev.report('2.0.0', 'dev');
      await dev.wait(60);
      expect((await dev.history('dev')).slice(-2)).toEqual(['3.0.0', '2.0.0']);
    });

    it('does not repeat a rollback that a user aborted', async () => {
      const { setup, dev, refusals } = await start();
      await dev.request('3.0.0', 'dev');
      await dev.interrupt('dev', 'Failed', 'Changed');
      await dev.wait(60);
      const [restore] = await setup.promotions('dev');
      await setup.engine.abortPromotion(restore.id, ADA);
      await dev.interrupt('dev', 'Aborted', undefined);
      await dev.wait(600);
      expect(await dev.history('dev')).toHaveLength(4);
      expect(await refusals()).toHaveLength(1);
    });
  });
});
