import { mockServices } from '@backstage/backend-test-utils';
import {
  createTestEngine,
  noSecrets,
  outboundTo,
  until,
} from '@promotions/testkit/engine';
import timers from 'node:timers/promises';
import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { TestServer } from '@promotions/testkit/net';
import {
  freight,
  goodDocument,
  pipeline,
  stage,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { httpConditionSource } from '../../execution/sources/http/http';
import { queriesOf } from '../../database/__testUtils__/queries';
import { PollCoordinator } from '../probes/PollCoordinator';
import { Watcher } from './Watcher';

const PIPELINES = 20;
const TYPES = ['Healthy', 'Ready'];
const ALL = PIPELINES * TYPES.length;

let server: TestServer;
beforeAll(async () => {
  server = await TestServer.start(() => ({ status: 200 }));
});
afterAll(() => server.stop());
afterEach(() => {
  jest.restoreAllMocks();
  jest.useRealTimers();
});

async function setUp(databases: TestDatabases) {
  const { store, access, knex } = await createTestEngine(databases, {
    pipeline: null,
    now: () => new Date(),
  });
  const document = pipeline({
    stages: [
      {
        ...stage('dev'),
        targets: [],
        conditions: TYPES.map(type => ({
          type,
          uses: 'http',
          config: { url: `${server.url}/${type}/\${{ freight.version }}` },
          every: 30_000,
          timeout: 10_000,
          ttl: 300_000,
        })),
      },
    ],
  });
  const shared = {
    access,
    logger: mockServices.logger.mock(),
    outboundFor: () => outboundTo(server.host),
  };
  const realSleep = timers.setTimeout;
  // The batch size depends on how long probes take, so make them take no time.
  jest.useFakeTimers({
    doNotFake: [
      'Date',
      'nextTick',
      'queueMicrotask',
      'setImmediate',
      'clearImmediate',
      'setInterval',
      'clearInterval',
    ],
  });
  // A write that loses a race sleeps before its retry.
  Object.assign(timers, { setTimeout: realSleep });
  const polls = jest.spyOn(PollCoordinator.prototype, 'poll');
  const watcher = new Watcher({
    probes: {
      ...shared,
      secretsFor: noSecrets,
      source: () => httpConditionSource,
    },
    discovery: { ...shared, source: () => undefined, timeoutMs: 1_000 },
    discoveryIntervalMs: 60_000,
    concurrency: 8,
  });
  const ids: string[] = [];
  for (let n = 0; n < PIPELINES; n++) {
    const { id } = await store.savePipelineDocument(
      goodDocument({ pipeline: document, entityRef: `component:default/${n}` }),
      new Date(),
    );
    const { revision } = (await store.readSnapshot(id))!;
    const current = freight(1);
    const since = new Date().toISOString();
    const entered = [
      { stage: 'dev', origin: 'app', freight: current.id, since },
    ];
    await writeChanges(
      store,
      id,
      revision,
      { freightCreated: [current], entered },
      new Date(),
    );
    ids.push(id);
    watcher.watch(id, document, []);
  }
  const settled = async (count: number) => {
    await until(() => server.recorded.length >= count);
    // Wait for the last results to be written.
    await Promise.all(polls.mock.results.map(({ value }) => value));
  };
  return {
    ids,
    knex,
    store,
    watcher,
    /** Makes all probes due again. */
    again: async () => {
      server.recorded.length = 0;
      await knex('probes').update({ due_at: 0 });
      return queriesOf(knex, async () => {
        ids.forEach(id => watcher.watch(id, document, []));
        await settled(ALL);
      });
    },
    settled,
  };
}

describeEachDatabase('unchanged conditions', databases => {
  it('are probed with two statements in total, without reading a pipeline', async () => {
    server.recorded.length = 0;
    const { again, settled, watcher, store, ids } = await setUp(databases);
    await settled(ALL);
    // Warm up the average duration and the input cache.
    await again();
    const before = await store.getPipeline(ids[0]);
    const startedAt = Date.now();
    const statements = (await again()).map(({ sql }) => sql);
    await watcher.stop();
    expect(server.recorded).toHaveLength(ALL);
    expect(statements).toHaveLength(2);
    expect(
      statements.filter(
        sql => !/^\s*(insert into probes|with again as)/.test(sql),
      ),
    ).toEqual([]);
    expect(statements.filter(sql => /document|entity/.test(sql))).toEqual([]);
    expect(await store.getPipeline(ids[0])).toEqual(before);
    const snapshot = await store.readSnapshot(ids[0]);
    for (const { observedAt } of snapshot!.conditions) {
      expect(Date.parse(observedAt)).toBeGreaterThanOrEqual(startedAt);
    }
  });
});
