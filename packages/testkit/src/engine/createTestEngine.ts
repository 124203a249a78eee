import {
  builtInConditionSources,
  createEngine,
  createRegistry,
  Store,
  Engine,
  EngineHooks,
  IntakeLimits,
  EnvironmentCache,
  PipelineAccess,
  PipelineDocumentUpdate,
  WakeRef,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  Environment,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { TestDatabase, TestDatabases } from '../databases';
import { goodDocument } from '../fixtures/records';
import { engineActions } from './actions';
import { createTestResolver } from './createTestResolver';
import { linearPipeline } from './pipelines';
import { engineQueries } from './queries';
import { createRules, RulesOptions } from './rules';
import { TestWorker, TestWorkerOptions } from './TestWorker';

const START_TIME = '2026-01-10T12:00:00.000Z';

type Database = Pick<TestDatabase, 'database' | 'knex'> & Partial<TestDatabase>;

export interface TestEngineOptions extends RulesOptions {
  /** Defaults to {@link linearPipeline}. With null, none is stored and `id` is empty. */
  pipeline?: Pipeline | null;
  /** Overrides other fields of the stored document, such as its entity. */
  document?: Partial<PipelineDocumentUpdate>;
  /** Uses a pipeline that is already in the database, and stores none. */
  pipelineId?: string;
  /** Initial time of the manual clock. */
  startTime?: string;
  /** Replaces the manual clock. Defaults to the system clock with `worker`. */
  now?: () => Date;
  /** Starts a step worker. The test must call `stop`. */
  worker?: TestWorkerOptions;
  /** The environments of the configuration. */
  environments?: () => readonly Environment[];
  access?: Partial<PipelineAccess>;
  hooks?: Partial<EngineHooks>;
  intake?: Partial<IntakeLimits>;
}

export type TestEngine = Awaited<ReturnType<typeof createTestEngine>>;

/**
 * Creates the real engine on a real store, with one pipeline.
 *
 * Without a worker, the test controls everything: `advanceSeconds` moves the
 * clock, `settle` reconciles, and `finish` ends a promotion. With a worker,
 * steps run in real time and the test waits for their results.
 *
 * @param source - a database, or the databases to create one in
 */
export async function createTestEngine(
  source: TestDatabases | Database,
  options: TestEngineOptions = {},
) {
  const testDatabase = 'create' in source ? await source.create() : source;
  const clock = { now: new Date(options.startTime ?? START_TIME) };
  const now =
    options.now ?? (() => (options.worker ? new Date() : new Date(clock.now)));
  const advanceSeconds = (seconds: number) => {
    clock.now = new Date(clock.now.getTime() + seconds * 1000);
  };

  const workers: TestWorker[] = [];
  const enqueued: WakeRef[] = [];
  const environments =
    options.environments &&
    new EnvironmentCache(
      options.environments,
      // eslint-disable-next-line @typescript-eslint/no-use-before-define -- the store and its cache refer to each other
      () => store.listEnvironments(),
      0,
    );
  const store: Store = await Store.create({
    database: testDatabase.database,
    environments: environments?.current,
    environmentsFrom: environments && (stored => environments.from(stored)),
    enqueue: async (tx, work) => {
      enqueued.push(...work);
      // Like the real queue, wake workers only after the commit.
      tx.executionPromise.then(
        () => workers.forEach(worker => worker.wake(work)),
        () => {},
      );
    },
  });
  const id = options.pipelineId ?? (await savePipeline(store, options, now()));

  const registry = createRegistry();
  registry.addConditionSource(...builtInConditionSources);
  const access: PipelineAccess = {
    ...createRules(options),
    store,
    now,
    registry,
    environments,
    written: () => {},
    ...options.access,
  };
  const hooks = {
    stageTouched: () => {},
    refreshDocument: async () => {},
    ...options.hooks,
  };
  const engine = createEngine(access, hooks);
  const reports = createTestResolver(access, {
    intake: options.intake,
    stageTouched: hooks.stageTouched,
  });

  const parts = { id, store, engine, reports, access, registry };
  const startWorker = (workerOptions: TestWorkerOptions = {}) => {
    const worker = new TestWorker(parts, workerOptions);
    workers.push(worker);
    return worker;
  };
  if (options.worker) {
    startWorker(options.worker);
  }

  return {
    ...parts,
    ...engineActions({ ...parts, now, tick: () => advanceSeconds(1) }),
    ...engineQueries(parts),
    knex: testDatabase.knex,
    environments,
    clock,
    advanceSeconds,
    /** The work that the store has enqueued, oldest first. */
    enqueued,
    startWorker,
    /** Stops all workers. */
    stop: async () => {
      await Promise.all(workers.map(worker => worker.stop()));
    },
    /** The engine of a second replica, with clock skew. PostgreSQL only. */
    replica: async (aheadMs = 0): Promise<Engine> => {
      const replica = await createTestEngine(await testDatabase.replica!(), {
        ...options,
        pipelineId: id,
        worker: undefined,
        now: () => new Date(now().getTime() + aheadMs),
      });
      return replica.engine;
    },
  };
}

async function savePipeline(
  store: Store,
  { pipeline = linearPipeline(), document }: TestEngineOptions,
  now: Date,
): Promise<string> {
  if (!pipeline) {
    return '';
  }
  const { id } = await store.savePipelineDocument(
    goodDocument({ pipeline, ...document }),
    now,
  );
  return id;
}
