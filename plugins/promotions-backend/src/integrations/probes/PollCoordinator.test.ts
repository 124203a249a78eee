import { mockServices } from '@backstage/backend-test-utils';
import { ConditionWatch } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionSource,
  FreightSource,
  Outbound,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { createTestEngine, noSecrets, until } from '@promotions/testkit/engine';
import {
  describeEachDatabase,
  TestDatabase,
} from '@promotions/testkit/databases';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import { WriteBatcher } from '../../lib/WriteBatcher';
import { PollCoordinator } from './PollCoordinator';
import { Watcher } from '../watcher/Watcher';

const WATCH: ConditionWatch = {
  type: 'Healthy',
  uses: 'answer',
  config: {},
  every: 60_000,
  timeout: 1_000,
  ttl: 300_000,
};

const unexpected = async () => {
  throw new Error('unexpected');
};
const nothing: Outbound = { repository: unexpected, fetch: unexpected };

const sleep = (ms: number) => new Promise(resolve => setTimeout(resolve, ms));

async function setUp(first: TestDatabase) {
  const probed: number[] = [];
  const discovered: number[] = [];
  const document = pipeline({
    origins: [
      {
        name: 'app',
        creation: 'Automatic',
        subscriptions: [{ uses: 'list', config: {} }],
      },
    ],
    stages: [{ ...stage('dev'), conditions: [WATCH] }],
  });
  const logger = mockServices.logger.mock();
  const replica = async (number: number, database: TestDatabase) => {
    // Both replicas store the same document, which gives one pipeline.
    const { id, store, access } = await createTestEngine(database, {
      pipeline: document,
      now: () => new Date(),
    });
    const source: ConditionSource = {
      uses: 'answer',
      description: 'Says that all is well.',
      schema: z.unknown(),
      probe: async () => {
        probed.push(number);
        return { status: 'True' };
      },
    };
    const list: FreightSource = {
      uses: 'list',
      description: 'Finds nothing.',
      schema: z.unknown(),
      discover: async () => {
        discovered.push(number);
        return { artifacts: [] };
      },
    };
    const shared = { access, logger, outboundFor: () => nothing };
    const watcher = new Watcher({
      probes: { ...shared, secretsFor: noSecrets, source: () => source },
      discovery: { ...shared, source: () => list, timeoutMs: 1_000 },
      discoveryIntervalMs: 60_000,
      concurrency: 4,
    });
    return { id, store, watcher };
  };
  const item = await replica(1, first);
  const other = await replica(
    2,
    first.client === 'pg' ? await first.replica() : first,
  );
  return {
    id: item.id,
    asked: probed,
    looked: discovered,
    document,
    store: item.store,
    watchers: [item.watcher, other.watcher],
    until: async (holds: () => boolean) => {
      await until(holds);
      // Time for the other replica to send a duplicate request.
      await sleep(300);
    },
  };
}

describeEachDatabase('a shared poll', databases => {
  it.each([
    ['image', 120_000, { inMs: 120_000, routine: true }],
    ['image', undefined, { inMs: 60_000, routine: false }],
    ['git', 120_000, { inMs: 60_000, routine: false }],
  ])(
    'of %s with the registry interval %s is scheduled as %j',
    async (uses, registryIntervalMs, { inMs, routine }) => {
      const document = pipeline({
        origins: [
          {
            name: 'app',
            creation: 'Automatic',
            subscriptions: [{ uses, config: {} }],
          },
        ],
      });
      const { id, store, access } = await createTestEngine(
        await databases.create(),
        { pipeline: document, now: () => new Date() },
      );
      const settleProbes = jest.spyOn(store, 'settleProbes');
      const discover = jest.fn().mockResolvedValue({ artifacts: [] });
      const source = { uses, description: '', schema: z.unknown(), discover };
      const shared = {
        access,
        logger: mockServices.logger.mock(),
        outboundFor: () => nothing,
      };
      const watcher = new Watcher({
        probes: { ...shared, secretsFor: noSecrets, source: () => undefined },
        discovery: { ...shared, source: () => source, timeoutMs: 1_000 },
        discoveryIntervalMs: 60_000,
        registryIntervalMs,
        concurrency: 4,
      });
      watcher.watch(id, document, []);
      await until(() => settleProbes.mock.calls.length > 0);
      expect(settleProbes.mock.calls[0][0]).toMatchObject([{ inMs }]);
      await watcher.discover(id);
      await until(() => discover.mock.calls.length > 1);
      await watcher.stop();
      expect(discover.mock.calls.map(([input]) => input.routine)).toEqual([
        routine,
        false,
      ]);
    },
  );

  it('runs soon after a restart with a shorter interval', async () => {
    const subscriptions = [{ uses: 'list', config: {} }];
    const document = pipeline({
      origins: [{ name: 'app', creation: 'Automatic', subscriptions }],
    });
    const { id, store, access } = await createTestEngine(
      await databases.create(),
      { pipeline: document, now: () => new Date() },
    );
    const settleProbes = jest.spyOn(store, 'settleProbes');
    const discover = jest.fn().mockResolvedValue({ artifacts: [] });
    const source = {
      uses: 'list',
      description: '',
      schema: z.unknown(),
      discover,
    };
    const logger = mockServices.logger.mock();
    const shared = { access, logger, outboundFor: () => nothing };
    for (const [n, discoveryIntervalMs] of [86_400_000, 60_000].entries()) {
      const watcher = new Watcher({
        probes: { ...shared, secretsFor: noSecrets, source: () => undefined },
        discovery: { ...shared, source: () => source, timeoutMs: 1_000 },
        discoveryIntervalMs,
        concurrency: 4,
      });
      watcher.watch(id, document, []);
      await until(() => settleProbes.mock.calls.length > n).finally(() =>
        watcher.stop(),
      );
    }
    expect(discover).toHaveBeenCalledTimes(2);
  });

  it('runs once across replicas', async () => {
    const setup = await setUp(await databases.create());
    const { watchers, document, id, asked: probed, looked: discovered } = setup;
    watchers.forEach(watcher => watcher.watch(id, document, []));
    await setup.until(() => probed.length > 0 && discovered.length > 0);
    expect(probed).toHaveLength(1);
    expect(discovered).toHaveLength(1);
    await Promise.all(watchers.map(watcher => watcher.stop()));
  });

  it('runs again when triggered', async () => {
    const setup = await setUp(await databases.create());
    const { watchers, document, id, asked: probed, looked: discovered } = setup;
    watchers.forEach(watcher => watcher.watch(id, document, []));
    await setup.until(() => probed.length > 0 && discovered.length > 0);
    await watchers[0].probeStage(id, 'dev');
    await watchers[1].discover(id);
    await setup.until(() => probed.length > 1 && discovered.length > 1);
    expect(probed).toHaveLength(2);
    expect(discovered).toHaveLength(2);
    await Promise.all(watchers.map(watcher => watcher.stop()));
  });

  it('is not triggered for a stage without watches', async () => {
    const setup = await setUp(await databases.create());
    const {
      watchers,
      document,
      id,
      asked: probed,
      looked: discovered,
      store,
    } = setup;
    watchers[0].watch(id, document, []);
    await setup.until(() => probed.length > 0 && discovered.length > 0);
    const makeProbesDue = jest.spyOn(store, 'makeProbesDue');
    await watchers[0].probeStage(id, 'prod');
    expect(makeProbesDue).not.toHaveBeenCalled();
    await watchers[0].probeStage(id, 'dev');
    expect(makeProbesDue).toHaveBeenCalledTimes(1);
    await Promise.all(watchers.map(watcher => watcher.stop()));
  });

  it('is retried later if the store fails', async () => {
    const shared = new PollCoordinator({
      access: {
        store: {
          claimProbes: async () => {
            throw new Error('gone');
          },
          settleProbes: async () => {},
          makeProbesDue: async () => {
            throw new Error('gone');
          },
        },
        now: () => new Date(),
      },
      logger: mockServices.logger.mock(),
      batcher: new WriteBatcher(),
    });
    const ref = { pipelineId: 'p', stage: 'dev', key: 'k' };
    await shared.wake('p', 'dev');
    expect(
      await shared.poll({ ...ref, definition: {}, holdMs: 1 }, async () => {
        throw new Error('unexpected');
      }),
    ).toEqual({ nextInMs: 10_000 });
  });
});
