import { DefaultSchedulerService } from '@backstage/backend-defaults/scheduler';
import { DatabaseService } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { metricsServiceMock } from '@backstage/backend-test-utils/alpha';
import { setTimeout as sleep } from 'node:timers/promises';
import { DatabaseStore } from '../store/DatabaseStore';
import { describeEachDatabase } from '../store/testDatabases';
import { SharedJobs } from './SharedJobs';

jest.setTimeout(60_000);

describeEachDatabase('a job that one of several replicas runs', databases => {
  const stops: Array<() => void> = [];
  afterEach(() => stops.splice(0).forEach(stop => stop()));

  async function setUp() {
    const { database } = await databases.create();
    const store = await DatabaseStore.create({ database });
    let begun = 0;
    /** Whether the first run is heard of. */
    let isAlive = true;
    async function start(ofScheduler: DatabaseService = database) {
      const scheduler = DefaultSchedulerService.create({
        database: ofScheduler,
        logger: mockServices.logger.mock(),
        metrics: metricsServiceMock.mock(),
        pluginMetadata: { getId: () => 'promotions' },
        httpRouter: mockServices.httpRouter.mock(),
        rootLifecycle: mockServices.rootLifecycle.mock({
          addShutdownHook: stop => stops.push(stop),
        }),
      });
      const jobs = new SharedJobs({
        scheduler,
        store: {
          listRunning: () => store.listRunning(),
          forgetRunning: running => store.forgetRunning(running),
          noteRunning: async running => {
            if (isAlive || begun > 1) {
              await store.noteRunning(running);
            }
          },
        },
        logger: mockServices.logger.mock(),
        beatMs: 100,
        lookMs: 1000,
      });
      await jobs.schedule({
        id: 'read',
        frequency: { hours: 1 },
        timeout: { hours: 1 },
        fn: async signal => {
          begun++;
          // The first run does not end by itself.
          while (begun === 1 && !signal.aborted) {
            await sleep(50);
          }
        },
      });
      return jobs;
    }
    /** The scheduler cannot give back what a process ran that is gone. */
    async function startAndStop() {
      let isGone = false;
      const knex = new Proxy(await database.getClient(), {
        apply(target, self, args) {
          if (isGone) {
            throw new Error('Gone');
          }
          return Reflect.apply(target, self, args);
        },
      });
      await start({ getClient: async () => knex });
      await until(() => begun === 1);
      isGone = true;
      stops.splice(0).forEach(stop => stop());
    }
    return {
      store,
      start,
      startAndStop,
      begun: () => begun,
      kill: () => {
        isAlive = false;
      },
    };
  }

  async function until(reached: () => boolean | Promise<boolean>) {
    for (let i = 0; i < 400 && !(await reached()); i++) {
      await sleep(50);
    }
  }

  it('is started again when its process is gone, long before its timeout', async () => {
    const { store, begun, kill, start } = await setUp();
    await start();
    await until(() => begun() === 1);
    const other = await start();
    await other.watch();
    await sleep(3000);
    expect(begun()).toBe(1);

    kill();
    await until(() => begun() === 2);

    expect(begun()).toBe(2);
    await until(async () => (await store.listRunning()).length === 0);
    expect(await store.listRunning()).toEqual([]);
  });

  it('is started again when its process stopped before it gave the job back', async () => {
    const { begun, start, startAndStop } = await setUp();
    await startAndStop();
    const other = await start();
    await other.watch();

    await until(() => begun() === 2);

    expect(begun()).toBe(2);
  });
});

describe('a look at the jobs that the database holds up', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  it('leaves them the time for their next beat', async () => {
    const scheduler = mockServices.scheduler();
    const forgetRunning = jest.fn();
    await new SharedJobs({
      scheduler,
      store: {
        noteRunning: jest.fn(),
        listRunning: async () => {
          jest.advanceTimersByTime(10_000);
          return [{ job: 'read', beat: 'one' }];
        },
        forgetRunning,
      },
      logger: mockServices.logger.mock(),
    }).watch();

    await scheduler.triggerTask('restart-jobs');
    await scheduler.triggerTask('restart-jobs');
    expect(forgetRunning).not.toHaveBeenCalled();

    jest.advanceTimersByTime(10_000);
    await scheduler.triggerTask('restart-jobs');
    expect(forgetRunning).toHaveBeenCalledTimes(1);
  });
});

describe('work that is announced while its job ends', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  it('starts the job again', async () => {
    const scheduler = mockServices.scheduler.mock();
    scheduler.triggerTask.mockRejectedValueOnce(new Error('It is running.'));
    const jobs = new SharedJobs({
      scheduler,
      store: {
        noteRunning: jest.fn(),
        listRunning: jest.fn(),
        forgetRunning: jest.fn(),
      },
      logger: mockServices.logger.mock(),
    });

    await jobs.announceWork('read');
    await jest.runAllTimersAsync();

    expect(scheduler.triggerTask.mock.calls).toEqual([['read'], ['read']]);
  });
});
