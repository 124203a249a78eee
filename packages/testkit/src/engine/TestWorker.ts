import {
  builtInSteps,
  createRegistry,
  Store,
  dueWork,
  Engine,
  engineSteps,
  InProcessQueue,
  PipelineAccess,
  Registry,
  StepWorker,
  StepWorkerOptions,
  WakeRef,
  WorkRef,
  TrainCoordinator,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import {
  createMockOutbound,
  createMockStepContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { noSecrets } from './outbound';

export interface TestWorkerOptions extends Partial<StepWorkerOptions> {
  /** Added to the built-in steps. Replaces a built-in step of the same name. */
  runners?: StepRunner[];
  /** Event topics that `publish-event` may use. */
  topics?: string[];
  concurrency?: number;
  scanIntervalMs?: number;
  /** Ignores wake-ups, so that the worker runs only what is stored as due. */
  pollOnly?: boolean;
  /** Called after each scan with the time at which the next work is due. */
  onNextDue?: (at: Date) => void;
}

interface EngineParts {
  store: Store;
  engine: Engine;
  access: PipelineAccess;
  registry: Registry;
}

/** A running step worker with its queue. Start it with `TestEngine.startWorker`. */
export class TestWorker {
  readonly #worker: StepWorker;
  readonly #queue: InProcessQueue;
  readonly #pollOnly: boolean;
  readonly #tempDir = mkdtempSync(join(tmpdir(), 'promotions-worker-'));

  constructor(parts: EngineParts, options: TestWorkerOptions) {
    const { store, engine, access } = parts;
    const { concurrency = 10, scanIntervalMs = 50, pollOnly = false } = options;
    const { logger } = createMockStepContext({ config: {} });
    this.#pollOnly = pollOnly;
    this.#worker = new StepWorker({
      store,
      engine,
      registry: createStepRegistry(parts, options),
      outboundFor: () => createMockOutbound(),
      reachFor: () => ({
        repository: () => undefined,
        url: () => undefined,
        secret: () => undefined,
      }),
      secretsFor: noSecrets,
      now: access.now,
      logger,
      uiBaseUrl: 'http://localhost:3000',
      workDirBase: this.#tempDir,
      // Long enough not to expire on a busy machine.
      leaseMs: 60_000,
      drainMs: 50,
      graceMs: 50,
      ...options,
    });
    this.#queue = new InProcessQueue({
      logger,
      now: access.now,
      scanIntervalMs,
    });
    this.#worker.start();
    const steps = (kind: WorkRef['kind']) => ({
      concurrency,
      run: (id: string) => this.#worker.run({ kind, id }),
      woken: (id: string) => this.#worker.woken({ id }),
    });
    const work = dueWork(store);
    this.#queue.start({
      due: {
        ...work,
        nextDueAt: async after => {
          const at = await work.nextDueAt(after);
          if (at) {
            options.onNextDue?.(new Date(at));
          }
          return at;
        },
      },
      handlers: {
        pipeline: {
          concurrency,
          run: async id => {
            await engine.reconcile(id);
            return undefined;
          },
        },
        promotion: steps('promotion'),
        task: steps('task'),
        train: new TrainCoordinator(access),
      },
    });
  }

  wake(work: WakeRef[]) {
    if (!this.#pollOnly) {
      work.forEach(ref => this.#queue.wake(ref));
    }
  }

  async stop() {
    await Promise.all([this.#queue.stop(), this.#worker.stop()]);
    await rm(this.#tempDir, { recursive: true, force: true, maxRetries: 5 });
  }
}

function createStepRegistry(
  { access, registry: { conditionSources, commitHistories } }: EngineParts,
  { runners = [], topics = [] }: TestWorkerOptions,
): Registry {
  const builtIn = [
    ...builtInSteps,
    ...engineSteps({
      access,
      topicRefusal: async (_entity, _stages, topic) =>
        topics.includes(topic) ? undefined : `${topic} is not granted.`,
    }),
  ];
  const registry = createRegistry();
  registry.addConditionSource(...conditionSources.values());
  commitHistories.forEach(history => registry.addCommitHistory!(history));
  registry.addStepRunner(
    ...builtIn.filter(({ uses }) => !runners.some(own => own.uses === uses)),
    ...runners,
  );
  return registry;
}
