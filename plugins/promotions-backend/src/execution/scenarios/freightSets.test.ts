import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { ADA, startStage, TestEngine, until } from '@promotions/testkit/engine';
import { describeAnyDatabase } from '@promotions/testkit/databases';

const COMMIT = 'c0ffee'.padEnd(40, '1');

let setup: TestEngine;
afterEach(() => setup.stop());

describeAnyDatabase('the steps of a set', databases => {
  it.each([false, true])(
    'run once, and their revision deploys all members (unchanged: %s)',
    async unchanged => {
      const seen: string[] = [];
      const push = createStepRunner({
        uses: 'push',
        description: 'Simulates a push',
        schema: { config: z.object({ text: z.string() }) },
        async run({ config }) {
          seen.push(config.text);
          return {
            status: 'Succeeded',
            left: [{ revision: COMMIT, unchanged }],
          };
        },
      });
      const steps = [
        {
          uses: 'push',
          with: {
            text: '${{ freight.version }} ${{ freight.origins.chart.version }}',
          },
        },
      ];
      const origins = ['app', 'chart', 'config', 'infra'];
      setup = await startStage(databases, {
        origins,
        stage: {
          targets: [{ name: 'eu' }],
          promotion: {
            steps: [...steps, { uses: 'set-alias', with: { alias: 'spring' } }],
          },
          verification: { tasks: steps },
        },
        runners: [push],
      });
      for (const [n, origin] of origins.entries()) {
        await setup.engine.createFreight(
          setup.id,
          {
            origin,
            alias: origin,
            artifacts: [
              { kind: 'generic', name: origin, version: `${n + 1}.0.0` },
            ],
          },
          ADA,
        );
      }
      const { promotion } = await setup.engine.createPromotion(
        setup.id,
        { stage: 'dev', freight: 'app', with: origins.slice(1) },
        ADA,
      );
      await setup.waitForEnd(promotion!);
      if (!unchanged) {
        await setup.reportDeployment('eu', COMMIT, 'Succeeded');
      }
      await until(
        async () =>
          (await setup.details(promotion!)).run?.state === 'Succeeded',
      );
      expect(
        await setup.store.getFreight(setup.id, promotion!.freight[0]),
      ).toMatchObject({ origin: 'app', alias: 'spring' });
      expect(seen).toEqual(['1.0.0 2.0.0', '1.0.0 2.0.0']);
      expect(await setup.timelineEntries('stage.verified')).toHaveLength(4);
      const live = await setup.knex('deployments').whereNotNull('live_at');
      expect(live).toHaveLength(4);
      expect(live.filter(row => row.part_of === null)).toMatchObject([
        { origin: 'app', promotion_id: promotion!.id },
      ]);
    },
  );
});
