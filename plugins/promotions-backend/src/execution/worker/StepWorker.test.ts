import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  Promotion,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  StepContext,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import {
  ADA,
  createTestEngine,
  TestWorkerOptions,
  until,
} from '@promotions/testkit/engine';
import { runnerOf, stageWith } from './__testUtils__/work';
import { StepWorkerOptions } from './StepWorker';

const STAGES = ['one', 'two', 'three', 'four', 'five'];
/** Short enough to wait for; long enough to be kept on a busy machine. */
const SHORT_LEASE_MS = 3_000;

const directory = createMockDirectory();

/** An engine without workers, whose stages all take freight directly. */
async function setUp(databases: TestDatabases, runners: StepRunner[]) {
  const { promotion } = stageWith(runners.map(({ uses }) => ({ uses })));
  const { id, store, engine, startWorker, snapshot, stop, ...setup } =
    await createTestEngine(databases, {
      pipeline: pipeline({
        stages: STAGES.map(name => ({ ...stage(name), promotion })),
      }),
      now: () => new Date(),
    });
  const freight = await setup.freight('1.0.0');
  return {
    store,
    engine,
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

/** A step that goes on until it is told to stop; later attempts succeed. */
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

  it('runs a promotion that has started, whose freight is then current', async () => {
    let told: StepContext<unknown> | undefined;
    setup = await setUp(databases, [
      runnerOf('look', context => {
        told = context;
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
    expect(told).toMatchObject({
      pipeline: { name: 'podinfo', entityRef: 'component:default/podinfo' },
      entity: { metadata: { name: 'podinfo' } },
      freight: [{ artifacts: [{ version: '1.0.0' }] }],
    });
    expect(changes).toEqual([promotion.pipelineId, promotion.pipelineId]);
  });

  it('finds promotions that nobody told it about', async () => {
    setup = await setUp(databases, [succeed]);
    const promotion = await setup.promote();
    setup.worker();
    expect((await ended(setup, promotion)).promotion.phase).toBe('Succeeded');
  });

  it('is one of several that share the work', async () => {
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

  it('runs no more at once than it may', async () => {
    let running = 0;
    let most = 0;
    setup = await setUp(databases, [
      runnerOf('count', async () => {
        running += 1;
        most = Math.max(most, running);
        while (most < 2) {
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
    expect(most).toBe(2);
  });

  it('aborts the step under way at once when it is told', async () => {
    let started = () => {};
    const running = new Promise<void>(resolve => {
      started = resolve;
    });
    setup = await setUp(databases, [slow(() => started()), succeed]);
    setup.worker();
    const promotion = await setup.promote();
    await running;
    const before = Date.now();
    await setup.engine.abortPromotion(promotion.id, ADA);
    const { promotion: after, steps } = await ended(setup, promotion);
    // Sooner than it would learn of it by extending its lease.
    expect(Date.now() - before).toBeLessThan(15_000);
    expect(after).toMatchObject({
      phase: 'Aborted',
      abortRequestedBy: ADA.ref,
    });
    expect(steps.map(step => step.state)).toEqual(['Aborted', 'Aborted']);
    expect(await setup.current()).toEqual([]);
  });

  it('aborts a promotion that waits', async () => {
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

  it('gives back what it runs when it stops, for another one to go on', async () => {
    let started = () => {};
    const running = new Promise<void>(resolve => {
      started = resolve;
    });
    setup = await setUp(databases, [succeed, slow(() => started())]);
    const first = setup.worker();
    const promotion = await setup.promote();
    await running;
    await first.stop();
    // The lease would be held for another minute.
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

  it('lets the step under way end when it stops', async () => {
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

  it('goes on with the step of a worker that has gone silent', async () => {
    setup = await setUp(databases, [succeed, slow(() => {})]);
    const promotion = await setup.promote();
    const ref = { kind: 'promotion' as const, id: promotion.id };
    // As if it had been killed in the middle of the second step.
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

  it('writes steps that change nothing all at once', async () => {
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

  it('removes what promotions have left behind that ended elsewhere', async () => {
    setup = await setUp(databases, [succeed]);
    directory.setContent({ 'work/01JH8QZ000000000000000000A/file': '' });
    setup.worker({ workDirBase: directory.resolve('work') });
    const left = () => readdirSync(directory.resolve('work'));
    await until(() => left().length === 0);
    expect(left()).toEqual([]);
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
      'looks again when a step wants it, and holds nothing meanwhile',
      async () => {
        const asked: number[] = [];
        const setup = await start([
          runnerOf('ask', ({ attempt }) => {
            asked.push(Date.now());
            return attempt === 1
              ? { status: 'Running', retryAfterMs: 1_000 }
              : { status: 'Succeeded' };
          }),
        ]);
        // Not by looking often.
        setup.worker({ scanIntervalMs: 60_000 });
        await ended(setup, await setup.promote());
        expect(asked[1] - asked[0]).toBeGreaterThanOrEqual(1_000);
        expect(asked[1] - asked[0]).toBeLessThan(30_000);
      },
    );

    it.concurrent(
      'keeps its lease while a step takes longer than that',
      async () => {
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
      },
    );

    it.concurrent(
      'stops before anything else happens when the store does not answer',
      async () => {
        const events: string[] = [];
        const setup = await start([
          runnerOf('slow', async ({ signal, attempt }) => {
            events.push(`start ${attempt}`);
            if (attempt === 1) {
              await sleep(60_000, undefined, { signal }).catch(() =>
                events.push('told to stop'),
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
        // Once only: who is woken in between asks the store before it goes on.
        setup.worker({
          store: cutOff,
          leaseMs: SHORT_LEASE_MS,
          scanIntervalMs: 60_000,
        });
        const promotion = await setup.promote();
        await until(() => events.includes('told to stop'));
        setup.worker();
        expect((await ended(setup, promotion)).promotion.phase).toBe(
          'Succeeded',
        );
        expect(events).toEqual([
          'start 1',
          'told to stop',
          'start 2',
          'next 1',
        ]);
      },
    );

    it.concurrent('tries again when the store has failed', async () => {
      const setup = await start([succeed]);
      let failures = 2;
      const { store } = setup;
      setup.worker({
        leaseMs: 600,
        store: Object.create(store, {
          saveSteps: {
            value: async (...args: Parameters<typeof store.saveSteps>) => {
              failures -= 1;
              if (failures >= 0) {
                throw new Error('The database is away.');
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
      'does nothing twice because the store was away when it was done',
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
        const awayOnce = () => {
          let away = true;
          return () => {
            if (away) {
              away = false;
              throw new Error('The database is away.');
            }
          };
        };
        const [whenSaved, whenReported] = [awayOnce(), awayOnce()];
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
