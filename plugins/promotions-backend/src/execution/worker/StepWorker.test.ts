import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  Promotion,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  StepContext,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import {
  PlannedPush,
  PushContext,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { ulid } from 'ulid';
import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { goodDocument, pipeline, stage } from '@promotions/testkit/fixtures';
import {
  ADA,
  createTestEngine,
  TestWorkerOptions,
  until,
} from '@promotions/testkit/engine';
import { PushGuard, UnreadableChangeError } from '../desiredState/PushGuard';
import { runnerOf, stageWith } from './__testUtils__/work';
import { StepWorkerOptions } from './StepWorker';

jest.setTimeout(120_000);

const STAGES = ['one', 'two', 'three', 'four', 'five'];
/** Short enough to wait for, but long enough to renew on a busy machine. */
const SHORT_LEASE_MS = 7_000;

/** An observer for pipelines that push nothing. */
const NO_GIT = {
  observe: jest.fn(),
  readCommit: jest.fn(),
  recordBaselines: jest.fn(),
  freightFor: jest.fn(),
};

const directory = createMockDirectory();

/** An engine without workers, whose stages all take freight directly. */
async function setUp(
  databases: TestDatabases,
  runners: StepRunner[],
  formerNames?: string[],
) {
  const { promotion } = stageWith(runners.map(({ uses }) => ({ uses })));
  const stages = STAGES.map(name => ({
    ...stage(name),
    promotion,
    ...(name === 'one' && formerNames && { formerNames }),
  }));
  const { id, store, engine, startWorker, snapshot, stop, ...setup } =
    await createTestEngine(databases, {
      pipeline: pipeline({ stages }),
      now: () => new Date(),
    });
  const freight = await setup.freight('1.0.0');
  return {
    store,
    engine,
    registry: setup.registry,
    worker: (options?: TestWorkerOptions) =>
      startWorker({ runners, ...options }),
    promote: async (name = 'one'): Promise<Promotion> => {
      const { promotion: created } = await engine.createPromotion(
        id,
        { stage: name, freight },
        ADA,
      );
      expect(created?.phase).toBe('Running');
      return created!;
    },
    async rename(name: string) {
      const document = goodDocument({ pipeline: pipeline({ name, stages }) });
      await store.savePipelineDocument(document, new Date());
      await setup
        .knex('pipelines')
        .update({ entity_ref: `component:default/${name}` });
    },
    current: async () => (await snapshot()).current,
    stop,
  };
}

type Setup = Awaited<ReturnType<typeof setUp>>;

async function ended(
  { store }: Setup,
  { id }: Promotion,
): Promise<{ promotion: Promotion; steps: StepRecord[] }> {
  return until(async () => {
    const found = await store.getPromotion(id);
    return found?.promotion.finishedAt ? found : undefined;
  });
}

/** A step that runs until it is aborted. Later attempts succeed. */
function slow(started: (context: StepContext<unknown>) => void): StepRunner {
  return runnerOf('slow', async context => {
    started(context);
    if (context.attempt === 1) {
      await sleep(60_000, undefined, { signal: context.signal });
    }
    return { status: 'Succeeded' };
  });
}

const succeed = runnerOf('succeed', () => ({ status: 'Succeeded' }));

describeEachDatabase('a worker', databases => {
  let setup: Setup;
  afterEach(() => setup?.stop());

  it('gives steps no former name that another stage has taken', async () => {
    let names: string[] | undefined;
    const record = runnerOf('record', context => {
      names = context.stage.formerNames;
      return { status: 'Succeeded' };
    });
    setup = await setUp(databases, [record], ['first', 'two']);
    setup.worker();
    await ended(setup, await setup.promote());
    expect(names).toEqual(['first']);
  });

  it('gives steps the new component and the earlier pipeline name after a rename', async () => {
    const names: string[] = [];
    setup = await setUp(databases, [
      runnerOf('record', context => {
        names.push(context.pipeline.entityRef, context.pipeline.name);
        return { status: 'Succeeded' };
      }),
    ]);
    const promotion = await setup.promote();
    await setup.rename('market');
    setup.worker();

    await ended(setup, promotion);
    expect(names).toEqual(['component:default/market', pipeline().name]);
  });

  it('runs a started promotion and makes its freight current', async () => {
    let received: StepContext<unknown> | undefined;
    setup = await setUp(databases, [
      runnerOf('look', context => {
        received = context;
        return { status: 'Succeeded', output: { x: 1 } };
      }),
    ]);
    const changes: string[] = [];
    setup.worker({ changed: id => changes.push(id) });
    const promotion = await setup.promote();
    const { promotion: after, steps } = await ended(setup, promotion);
    expect(after.phase).toBe('Succeeded');
    expect(steps).toEqual([
      expect.objectContaining({ state: 'Succeeded', output: { x: 1 } }),
    ]);
    expect(await setup.current()).toEqual([
      expect.objectContaining({ stage: 'one', promotionId: promotion.id }),
    ]);
    expect(received).toMatchObject({
      pipeline: { name: 'podinfo', entityRef: 'component:default/podinfo' },
      entity: { metadata: { name: 'podinfo' } },
      freight: [{ artifacts: [{ version: '1.0.0' }] }],
    });
    expect(changes).toEqual([promotion.pipelineId, promotion.pipelineId]);
  });

  it('finds promotions without being notified', async () => {
    setup = await setUp(databases, [succeed]);
    const promotion = await setup.promote();
    setup.worker();
    expect((await ended(setup, promotion)).promotion.phase).toBe('Succeeded');
  });

  it('shares the work with other workers', async () => {
    const attempts: string[] = [];
    setup = await setUp(databases, [
      runnerOf('count', async ({ promotion }) => {
        attempts.push(promotion!.id);
        await sleep(20);
        return { status: 'Succeeded' };
      }),
    ]);
    [1, 2, 3].forEach(() => setup.worker());
    const promotions = [];
    for (const name of STAGES) {
      promotions.push(await setup.promote(name));
    }
    await Promise.all(promotions.map(p => ended(setup, p)));
    expect(attempts.sort()).toEqual(promotions.map(p => p.id).sort());
  });

  it('respects the concurrency limit', async () => {
    let running = 0;
    let maxRunning = 0;
    setup = await setUp(databases, [
      runnerOf('count', async () => {
        running += 1;
        maxRunning = Math.max(maxRunning, running);
        while (maxRunning < 2) {
          await sleep(5);
        }
        await sleep(50);
        running -= 1;
        return { status: 'Succeeded' };
      }),
    ]);
    const promotions = [];
    for (const name of STAGES) {
      promotions.push(await setup.promote(name));
    }
    setup.worker({ concurrency: 2 });
    await Promise.all(promotions.map(p => ended(setup, p)));
    expect(maxRunning).toBe(2);
  });

  it('aborts a running step immediately', async () => {
    let started = () => {};
    const running = new Promise<void>(resolve => {
      started = resolve;
    });
    setup = await setUp(databases, [slow(() => started()), succeed]);
    // Rule out that a lease renewal notices the abort.
    setup.worker({ leaseMs: 3_600_000 });
    const promotion = await setup.promote();
    await running;
    await setup.engine.abortPromotion(promotion.id, ADA);
    const { promotion: after, steps } = await ended(setup, promotion);
    expect(after).toMatchObject({
      phase: 'Aborted',
      abortRequestedBy: ADA.ref,
    });
    expect(steps.map(step => step.state)).toEqual(['Aborted', 'Aborted']);
    expect(await setup.current()).toEqual([]);
  });

  it('aborts a waiting promotion', async () => {
    setup = await setUp(databases, [
      runnerOf('wait', () => ({ status: 'Running', retryAfterMs: 3_600_000 })),
    ]);
    setup.worker({ scanIntervalMs: 60_000 });
    const promotion = await setup.promote();
    await until(async () => {
      const found = await setup.store.getPromotion(promotion.id);
      return found?.steps[0].wakeAt;
    });
    await setup.engine.abortPromotion(promotion.id, ADA);
    expect((await ended(setup, promotion)).promotion.phase).toBe('Aborted');
  });

  it('releases its work on shutdown for another worker', async () => {
    let started = () => {};
    const running = new Promise<void>(resolve => {
      started = resolve;
    });
    setup = await setUp(databases, [succeed, slow(() => started())]);
    const first = setup.worker();
    const promotion = await setup.promote();
    await running;
    await first.stop();
    // Without the release, the lease would last another minute.
    setup.worker();
    const { promotion: after, steps } = await ended(setup, promotion);
    expect(after.phase).toBe('Succeeded');
    expect(steps).toEqual([
      expect.objectContaining({ state: 'Succeeded', attempts: 1 }),
      expect.objectContaining({
        state: 'Succeeded',
        attempts: 2,
        consecutiveErrors: 0,
      }),
    ]);
  });

  it('lets a running step finish on shutdown', async () => {
    let started = () => {};
    const running = new Promise<void>(resolve => {
      started = resolve;
    });
    setup = await setUp(databases, [
      runnerOf('short', async () => {
        started();
        await sleep(100);
        return { status: 'Succeeded' };
      }),
      succeed,
    ]);
    const worker = setup.worker({ drainMs: 10_000 });
    const promotion = await setup.promote();
    await running;
    await worker.stop();
    const found = await setup.store.getPromotion(promotion.id);
    expect(found?.steps.map(step => step.state)).toEqual([
      'Succeeded',
      'Pending',
    ]);
  });

  it('takes over the step of an unresponsive worker', async () => {
    setup = await setUp(databases, [succeed, slow(() => {})]);
    const promotion = await setup.promote();
    const ref = { kind: 'promotion' as const, id: promotion.id };
    // Simulates a worker that was killed during the second step.
    const lease = await setup.store.claimWork(ref, 'dead', new Date(), 400);
    const at = new Date().toISOString();
    await setup.store.saveSteps(ref, lease!.fence, [
      {
        ...lease!.steps[0],
        state: 'Succeeded',
        attempts: 1,
        startedAt: at,
        finishedAt: at,
      },
    ]);
    await setup.store.saveSteps(ref, lease!.fence, [
      {
        ...lease!.steps[1],
        state: 'Running',
        attempts: 1,
        startedAt: at,
      },
    ]);
    setup.worker();
    const { promotion: after, steps } = await ended(setup, promotion);
    expect(after.phase).toBe('Succeeded');
    expect(steps.map(({ attempts }) => attempts)).toEqual([1, 2]);
    await expect(
      setup.store.saveSteps(ref, lease!.fence, [steps[1]]),
    ).rejects.toThrow('lease');
  });

  it('batches the writes of pure steps', async () => {
    const pure = (uses: string) =>
      runnerOf(uses, () => ({ status: 'Succeeded' }), { pure: true });
    setup = await setUp(databases, ['a', 'b', 'c'].map(pure));
    const { store } = setup;
    const saveSteps = jest.fn((...args: Parameters<typeof store.saveSteps>) =>
      store.saveSteps(...args),
    );
    setup.worker({
      store: Object.create(store, { saveSteps: { value: saveSteps } }),
    });
    const { steps } = await ended(setup, await setup.promote());
    expect(steps.map(({ state }) => state)).toEqual(Array(3).fill('Succeeded'));
    expect(saveSteps).toHaveBeenCalledTimes(1);
  });

  it('stores the end of a local step with the start of the next, after its log', async () => {
    const local = (uses: string) =>
      runnerOf(uses, () => ({ status: 'Succeeded', message: 'Done.' }), {
        buildsWorkDir: true,
      });
    setup = await setUp(databases, ['clone', 'commit'].map(local));
    const { store } = setup;
    const appendLog = jest.spyOn(store, 'appendLog');
    const writes: string[] = [];
    const save = store.saveSteps.bind(store);
    jest.spyOn(store, 'saveSteps').mockImplementation((ref, fence, steps) => {
      const states = steps.map(({ state }) => state).join();
      writes.push(`${appendLog.mock.calls.length} logs, ${states}`);
      return save(ref, fence, steps);
    });
    const readWatched = jest.spyOn(store, 'readWatched');
    setup.worker();

    await ended(setup, await setup.promote());

    expect(writes).toEqual([
      '0 logs, Running',
      '1 logs, Succeeded,Running',
      '2 logs, Succeeded',
    ]);
    // A stage without an open pull request is not searched for one.
    expect(readWatched).not.toHaveBeenCalled();
  });

  it('removes leftover directories at startup', async () => {
    setup = await setUp(databases, [succeed]);
    directory.setContent({ [`work/${ulid(1)}/file`]: '' });
    setup.worker({ workDirBase: directory.resolve('work') });
    const left = () => readdirSync(directory.resolve('work'));
    await until(() => left().length === 0);
    expect(left()).toEqual([]);
  });

  it('ends a promotion that would overwrite an unreadable change', async () => {
    setup = await setUp(databases, [
      runnerOf('push', async context => {
        await (context as PushContext).beforePush!({} as PlannedPush);
        return { status: 'Succeeded' };
      }),
    ]);
    const guard = new PushGuard(setup.store, NO_GIT);
    jest
      .spyOn(guard, 'beforePush')
      .mockRejectedValue(new UnreadableChangeError('Promote manually.'));
    setup.worker({ guard });
    const { steps } = await ended(setup, await setup.promote());
    expect(steps).toMatchObject([
      { state: 'Errored', attempts: 1, message: 'Promote manually.' },
    ]);
  });

  it('keeps removing directories of work that ended elsewhere, except those of previews', async () => {
    setup = await setUp(databases, [succeed]);
    const preview = ulid();
    const left = () => readdirSync(directory.resolve('work'));
    directory.setContent({ work: { [preview]: {} } });
    setup.worker({
      workDirBase: directory.resolve('work'),
      sweepIntervalMs: 20,
    });
    for (const id of [ulid(1), ulid(2)]) {
      directory.addContent({ [`work/${id}/file`]: '' });
      await until(() => !left().includes(id));
    }
    expect(left()).toEqual([preview]);
  });
});

describeEachDatabase('a worker', databases => {
  // Concurrent, because each test waits for a lease or a retry.
  describe('in real time', () => {
    const setups: Setup[] = [];
    afterAll(() => Promise.all(setups.map(setup => setup.stop())));

    async function start(runners: StepRunner[]) {
      const setup = await setUp(databases, runners);
      setups.push(setup);
      return setup;
    }

    it.concurrent(
      'restarts a step whose query loses the database connection',
      async () => {
        const setup = await start([
          runnerOf('query', async context => {
            await context.replacedRevisions?.();
            return { status: 'Succeeded' };
          }),
        ]);
        jest
          .spyOn(setup.store, 'readPromotedRevisions')
          .mockRejectedValueOnce(
            new Error('Connection terminated unexpectedly'),
          );
        setup.worker({ leaseMs: SHORT_LEASE_MS });
        const started = await setup.promote();
        const interrupted = await until(async () =>
          (await setup.store.getPromotion(started.id))?.steps.find(
            ({ message }) => message,
          ),
        );
        expect(interrupted).toMatchObject({
          state: 'Running',
          attempts: 1,
          message:
            'Interrupted by a failed backend query: Connection terminated unexpectedly',
        });
        const { promotion, steps } = await ended(setup, started);
        expect(promotion.phase).toBe('Succeeded');
        expect(steps).toMatchObject([{ attempts: 2, consecutiveErrors: 0 }]);
      },
    );

    it.concurrent(
      'restarts a step whose revision check loses the database connection',
      async () => {
        const query = { repository: 'https://git.example/deploy', commit: 'b' };
        const setup = await start([
          runnerOf('push', () => ({
            status: 'Succeeded',
            left: [{ repository: query.repository, revision: 'a' }],
          })),
          runnerOf('wait', async context => {
            await context.commitsIn!({ ...query, among: ['a'] });
            return { status: 'Succeeded' };
          }),
        ]);
        const guard = new PushGuard(setup.store, NO_GIT);
        jest
          .spyOn(guard, 'holdsVersions')
          .mockRejectedValueOnce(new Error('Connection terminated'));
        setup.registry.addCommitHistory!({ held: async () => ['a'] });
        setup.worker({ guard, leaseMs: SHORT_LEASE_MS });
        const { steps } = await ended(setup, await setup.promote());
        expect(steps[1]).toMatchObject({ state: 'Succeeded', attempts: 2 });
      },
    );

    it.concurrent('polls a waiting step when it is due', async () => {
      const pollTimes: number[] = [];
      const setup = await start([
        runnerOf('ask', ({ attempt }) => {
          pollTimes.push(Date.now());
          return attempt === 1
            ? { status: 'Running', retryAfterMs: 1_000 }
            : { status: 'Succeeded' };
        }),
      ]);
      // Rule out the periodic scan.
      setup.worker({ scanIntervalMs: 3_600_000 });
      await ended(setup, await setup.promote());
      expect(pollTimes[1] - pollTimes[0]).toBeGreaterThanOrEqual(1_000);
    });

    it.concurrent('renews its lease during a long step', async () => {
      let attempts = 0;
      const setup = await start([
        runnerOf('long', async () => {
          attempts += 1;
          await sleep(SHORT_LEASE_MS + 500);
          return { status: 'Succeeded' };
        }),
      ]);
      setup.worker({ leaseMs: SHORT_LEASE_MS });
      setup.worker({ leaseMs: SHORT_LEASE_MS });
      const { promotion } = await ended(setup, await setup.promote());
      expect(promotion.phase).toBe('Succeeded');
      expect(attempts).toBe(1);
    });

    it.concurrent(
      'stops the step before a takeover if the database does not respond',
      async () => {
        const events: string[] = [];
        const setup = await start([
          runnerOf('slow', async ({ signal, attempt }) => {
            events.push(`start ${attempt}`);
            if (attempt === 1) {
              await sleep(60_000, undefined, { signal }).catch(() =>
                events.push('signal aborted'),
              );
            }
            return { status: 'Succeeded' };
          }),
          runnerOf('next', ({ attempt }) => {
            events.push(`next ${attempt}`);
            return { status: 'Succeeded' };
          }),
        ]);
        const { store } = setup;
        const cutOff: StepWorkerOptions['store'] = Object.create(store, {
          extendLease: { value: () => new Promise(() => {}) },
        });
        const promotion = await setup.promote();
        // Scan only once, so that this worker does not claim the work again.
        setup.worker({
          store: cutOff,
          leaseMs: SHORT_LEASE_MS,
          scanIntervalMs: 60_000,
        });
        await until(() => events.includes('signal aborted'));
        setup.worker();
        expect((await ended(setup, promotion)).promotion.phase).toBe(
          'Succeeded',
        );
        expect(events).toEqual([
          'start 1',
          'signal aborted',
          'start 2',
          'next 1',
        ]);
      },
    );

    it.concurrent('retries after a database failure', async () => {
      const setup = await start([succeed]);
      let failures = 2;
      const { store } = setup;
      setup.worker({
        store: Object.create(store, {
          saveSteps: {
            value: async (...args: Parameters<typeof store.saveSteps>) => {
              failures -= 1;
              if (failures >= 0) {
                throw new Error('The database is unavailable.');
              }
              return store.saveSteps(...args);
            },
          },
        }),
      });
      expect((await ended(setup, await setup.promote())).promotion.phase).toBe(
        'Succeeded',
      );
    });

    it.concurrent(
      'does not repeat a step if storing its result fails once',
      async () => {
        let done = 0;
        const setup = await start([
          runnerOf('act', () => {
            done += 1;
            return {
              status: 'Succeeded',
              conditions: [{ type: 'Asked', status: 'True' }],
            };
          }),
        ]);
        const { store, engine } = setup;
        const failOnce = () => {
          let shouldFail = true;
          return () => {
            if (shouldFail) {
              shouldFail = false;
              throw new Error('The database is unavailable.');
            }
          };
        };
        const [whenSaved, whenReported] = [failOnce(), failOnce()];
        setup.worker({
          store: Object.create(store, {
            saveSteps: {
              value: async (...args: Parameters<typeof store.saveSteps>) => {
                const [, , steps] = args;
                if (steps.some(({ state }) => state === 'Succeeded')) {
                  whenSaved();
                }
                return store.saveSteps(...args);
              },
            },
          }),
          engine: Object.create(engine, {
            reportFromStep: {
              value: async (
                ...args: Parameters<typeof engine.reportFromStep>
              ) => {
                whenReported();
                return engine.reportFromStep(...args);
              },
            },
          }),
        });
        const { promotion, steps } = await ended(setup, await setup.promote());
        expect(promotion.phase).toBe('Succeeded');
        expect([done, steps[0].attempts]).toEqual([1, 1]);
      },
    );
  });
});
