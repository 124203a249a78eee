import { upgradeStoredData } from '../../engine/upgrade/upgradeStoredData';
import { mockServices } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { stageReadPermission } from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { ALLOW, BEN } from '@promotions/testkit/api';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { migrate } from '../../database/migrations/migrate';
import { downTo } from '../../database/__testUtils__/migrations';
import { queriesOf } from '../../database/__testUtils__/queries';
import { Telemetry } from '../../lib/telemetry';
import { Collector } from '../../lib/telemetry/__testUtils__/Collector';
import { openTelemetry } from '../../lib/telemetry/services';
import {
  DAY,
  DeliveryWorld,
  deliveryWorld,
  HOUR,
} from './__testUtils__/deliveryWorld';
import { watchDeliveryMetrics } from './watchDeliveryMetrics';

function watch({ api }: DeliveryWorld) {
  watchDeliveryMetrics({
    ...api,
    telemetry: new Telemetry({
      metrics: openTelemetry.metrics(),
      tracing: openTelemetry.tracing(),
    }),
    auth: mockServices.auth(),
    logger: mockServices.logger.mock(),
    now: () => api.state.now,
  });
}

describeEachDatabase('delivery metrics', databases => {
  /**
   * 1.0 is good; 3.0 includes 2.0, fails and is rolled back; 4.0 has no commit
   * time.
   */
  async function setUp() {
    const world = await deliveryWorld(await databases.create());
    const [cart] = world.pipelines;
    const ship = async (freight: string, tests?: 'Failed') => {
      await cart.promote('prod', freight);
      world.api.pass(HOUR);
      await cart.report('prod');
      world.api.pass(HOUR);
      await cart.test(tests);
    };
    const first = await cart.build(HOUR);
    await ship(first);
    await cart.build(2 * HOUR);
    await ship(await cart.build(HOUR), 'Failed');
    await ship(first);
    await ship(await cart.build());
    return world;
  }

  it('measures lead time from the oldest commit, not the build, and excludes rollbacks', async () => {
    const world = await setUp();

    expect((await world.metrics()).total).toEqual({
      deployments: 3,
      deploymentsPerDay: 0.1,
      leadTime: {
        measured: 2,
        unknown: 1,
        medianMs: 3 * HOUR,
        p90Ms: 4 * HOUR,
      },
      failures: 1,
      failureRate: 1 / 3,
      restoreTime: {
        measured: 1,
        unknown: 0,
        medianMs: 4 * HOUR,
        p90Ms: 4 * HOUR,
      },
      rollbacks: 1,
    });
    const other = { pipelineId: world.pipelines[1].id };
    expect((await world.metrics(other)).groups).toEqual([]);
    expect(await world.deployments(other)).toEqual([]);
    const twoDaysBegun = {
      from: '2026-12-01T00:00:00Z',
      to: '2027-01-01T00:00:00Z',
    };
    expect((await world.metrics(twoDaysBegun)).total.deploymentsPerDay).toBe(
      1.5,
    );
  });

  it('backfills deployments after an upgrade, including archived ones', async () => {
    const world = await setUp();
    world.api.pass(DAY);
    await world.archive();
    const recorded = await world.deployments();
    await downTo(world.api.knex, '20261225000004_deployments.js');
    await migrate(world.api.knex);
    expect(await world.deployments()).toEqual([]);

    await upgradeStoredData(world.api.access);

    expect(recorded.at(-1)).toMatchObject({ version: '1.0', archived: true });
    expect(await world.deployments()).toEqual(recorded);
  });

  it('uses the same number of queries for more components', async () => {
    const world = await deliveryWorld(await databases.create());
    for (const pipeline of world.pipelines) {
      await pipeline.promote('prod', await pipeline.build());
      await pipeline.report('prod');
    }
    expect(await world.deployments()).toHaveLength(3);
    for (const query of [world.metrics, world.deployments]) {
      const cost = async (owner: string) =>
        (await queriesOf(world.api.knex, () => query({ owner }))).length;
      expect(await cost('group:b')).toBe(await cost('group:a'));
    }
  });

  it('excludes hidden components and stages, however many deployments they have', async () => {
    const world = await setUp();
    const [cart, till] = world.pipelines;
    const before = [await world.metrics(), await world.deployments()];
    await till.promote('prod', await till.build());
    await till.report('prod');
    for (let n = 0; n < 6; n++) {
      await cart.promote('dev', await cart.build());
      await cart.report('dev');
    }
    const { resourceType } = stageReadPermission;
    world.api.state.hidden.set(BEN, 'component:default/till');
    world.api.state.policy = ({ name }) =>
      name === stageReadPermission.name
        ? {
            result: AuthorizeResult.CONDITIONAL,
            pluginId: 'promotions',
            resourceType,
            conditions: {
              resourceType,
              rule: 'HAS_STAGE',
              params: { names: ['prod'] },
            },
          }
        : ALLOW;

    expect([
      await world.metrics({}, BEN),
      await world.deployments({ limit: 1 }, BEN),
    ]).toEqual(before);
  });

  it('reports gauges to the metrics service', async () => {
    const world = await setUp();
    const collector = new Collector();
    collector.install();
    try {
      watch(world);
      let gauges = await collector.collected();
      for (let tries = 0; gauges.size === 0 && tries < 200; tries++) {
        await sleep(25);
        gauges = await collector.collected();
      }

      const inProd = (value: number) => [
        { attributes: { environment: 'prod' }, value },
      ];
      expect(Object.fromEntries(gauges)).toEqual({
        'promotions.delivery.frequency': inProd(0.1),
        'promotions.delivery.lead_time': inProd(3 * 3600),
        'promotions.delivery.failure_rate': inProd(1 / 3),
        'promotions.delivery.restore_time': inProd(4 * 3600),
      });
    } finally {
      await collector.uninstall();
    }
  });

  it('rejects an invalid range with the reason', async () => {
    const { api } = await deliveryWorld(await databases.create());
    for (const [path, why] of [
      ['metrics?from=2030-01-01T00:00:00Z', 'must start before its end'],
      ['metrics?from=2020-01-01T00:00:00Z', 'at most 731 days'],
      ['deployments?to=yesterday', 'must be a time such as'],
      ['deployments?cursor=abc', 'Request the first page again'],
    ]) {
      const { status, body } = await api.call('get', `/fleet/${path}`);
      expect([status, body.error.message]).toEqual([
        400,
        expect.stringContaining(why),
      ]);
    }
  });
});
