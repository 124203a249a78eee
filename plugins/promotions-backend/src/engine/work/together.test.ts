import { createMockDirectory } from '@backstage/backend-test-utils';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { ADA, EngineWorld, until } from '@promotions/testkit/engine';
import { describeEachDatabase } from '@promotions/testkit/databases';

jest.setTimeout(60_000);

const directory = createMockDirectory();
const COMMIT = 'c0ffee'.padEnd(40, '1');

let world: EngineWorld;
afterEach(() => world.stop());

describeEachDatabase('the steps of a set', databases => {
  it.each([false, true])(
    'run once, and what they leave deploys all of it (unchanged: %s)',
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
      world = await EngineWorld.create(databases, {
        origins,
        stage: {
          targets: [{ name: 'eu' }],
          promotion: {
            steps: [...steps, { uses: 'set-alias', with: { alias: 'spring' } }],
          },
          verification: { tasks: steps },
        },
        runners: [push],
        workDirBase: directory.path,
      });
      for (const [n, origin] of origins.entries()) {
        await world.engine.createFreight(
          world.id,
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
      const { promotion } = await world.engine.createPromotion(
        world.id,
        { stage: 'dev', freight: 'app', with: origins.slice(1) },
        ADA,
      );
      await world.ended(promotion!);
      if (!unchanged) {
        await world.report('eu', COMMIT, 'Succeeded');
      }
      await until(
        async () =>
          (await world.details(promotion!)).run?.state === 'Succeeded',
      );
      expect(
        await world.store.getFreight(world.id, promotion!.freight[0]),
      ).toMatchObject({ origin: 'app', alias: 'spring' });
      expect(seen).toEqual(['1.0.0 2.0.0', '1.0.0 2.0.0']);
      expect(await world.timeline('stage.verified')).toHaveLength(4);
      const live = await world.knex('deployments').whereNotNull('live_at');
      expect(live).toHaveLength(4);
      expect(live.filter(row => row.part_of === null)).toMatchObject([
        { origin: 'app', promotion_id: promotion!.id },
      ]);
    },
  );
});
