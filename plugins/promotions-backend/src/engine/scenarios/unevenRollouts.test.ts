import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  createTestEngine,
  singleStagePipeline,
} from '@promotions/testkit/engine';
import { releaseActions } from '../__testUtils__/releaseActions';

describeAnyDatabase(
  'a policy in a stage that needs one of two targets',
  databases => {
    /** eu runs 2.0.0, while us still runs 1.0.0. The grace period is a minute. */
    async function start() {
      const setup = await createTestEngine(databases, {
        policies: [aPolicy('safe', { autoRollback: true })],
        releases: { progressDeadline: 15 * 60_000, healthGracePeriod: 60_000 },
        pipeline: singleStagePipeline({
          stage: {
            targets: [{ name: 'eu' }, { name: 'us' }],
            requiredTargets: 'any',
            healthy: ['Healthy'],
            promotion: { steps: [{ uses: 'push' }] },
          },
        }),
      });
      const dev = releaseActions(setup);
      const report = async (
        ...args: Parameters<typeof setup.reportDeployment>
      ) => {
        setup.advanceSeconds(1);
        await setup.reportDeployment(...args);
        await setup.engine.reconcile(setup.id);
      };
      const health = (target: string, status: 'True' | 'False') => {
        setup.advanceSeconds(1);
        const { engine, id } = setup;
        return engine.reportCondition(
          id,
          'dev',
          'Healthy',
          { status, target },
          ADA,
        );
      };
      const release = async (version: string, ...targets: string[]) => {
        await dev.request(version, 'dev');
        await setup.finish('dev');
        for (const target of targets) {
          await report(target, version, 'Succeeded');
          await health(target, 'True');
        }
      };
      await release('1.0.0', 'eu', 'us');
      await release('2.0.0', 'eu');
      return { setup, dev, report, health };
    }

    it('does not blame a version for a target that failed to deploy it', async () => {
      const { dev, report, health } = await start();
      await report('us', '2.0.0', 'Failed');
      await health('us', 'False');
      await dev.wait(200);
      expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);
    });

    it('gives a version that has not been healthy yet until its progress deadline', async () => {
      const { setup, dev, report, health } = await start();
      await dev.request('3.0.0', 'dev');
      await setup.finish('dev');
      await report('eu', '3.0.0', 'Succeeded');
      await health('eu', 'False');
      await dev.wait(240);
      expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0', '3.0.0']);
      await dev.wait(15 * 60);
      expect((await dev.history('dev')).at(-1)).toBe('2.0.0');
    });

    it('gives a late target the whole grace period for the new version', async () => {
      const { dev, report, health } = await start();
      await health('us', 'False');
      await dev.wait(140);
      await report('us', '2.0.0', 'Succeeded');
      await health('us', 'False');
      await dev.wait(40);
      expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0']);

      await dev.wait(30);
      expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0', '1.0.0']);
    });
  },
);
