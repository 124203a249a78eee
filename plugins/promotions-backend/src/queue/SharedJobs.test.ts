import { DefaultSchedulerService } from '@backstage/backend-defaults/scheduler';
import { mockServices } from '@backstage/backend-test-utils';
import { metricsServiceMock } from '@backstage/backend-test-utils/alpha';
import { HumanDuration } from '@backstage/types';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '@promotions/testkit/engine';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { Store } from '../database/Store';
import { SharedJobs } from './SharedJobs';

/** Just before and just after a run, while the scheduler holds the job. */
type Moment = 'reserved' | 'done';

const CHECK_INTERVAL_MS = 1000;

describeEachDatabase('a shared job', databases => {
  const cleanups: Array<() => void> = [];

  async function setUp(frequency: HumanDuration) {
    const stops: Array<() => void> = [];
    const stopAll = () => stops.splice(0).forEach(stop => stop());
    cleanups.push(stopAll);
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const knex = await database.getClient();

    /**
     * Starts a replica. Once it is gone, it can no longer reach the database.
     */
    async function start(options: { goesAt?: Moment; runsOn?: boolean } = {}) {
      const logger = mockServices.logger.mock();
      const replica = { runs: 0, isGone: false, warn: logger.warn };
      const reach = (moment: Moment) => {
        replica.isGone ||= moment === options.goesAt;
      };
      const ifAlive = <T>(act: () => T): T => {
        if (replica.isGone) {
          throw new Error('Gone');
        }
        return act();
      };
      const scheduler = DefaultSchedulerService.create({
        database: {
          getClient: async () =>
            new Proxy(knex, {
              apply: (...call) => ifAlive(() => Reflect.apply(...call)),
            }),
        },
        logger: mockServices.logger.mock(),
        metrics: metricsServiceMock.mock(),
        pluginMetadata: { getId: () => 'promotions' },
        httpRouter: mockServices.httpRouter.mock(),
        rootLifecycle: mockServices.rootLifecycle.mock({
          addShutdownHook: stop => stops.push(stop),
        }),
      });
      const schedule = scheduler.scheduleTask.bind(scheduler);
      scheduler.scheduleTask = task =>
        schedule({
          ...task,
          fn: async signal => {
            reach('reserved');
            await task.fn(signal);
            reach('done');
          },
        });
      const jobs = new SharedJobs({
        scheduler,
        store: {
          listRunningJobs: () => store.listRunningJobs(),
          deleteRunningJob: async job =>
            ifAlive(() => store.deleteRunningJob(job)),
          saveRunningJob: async job => ifAlive(() => store.saveRunningJob(job)),
        },
        logger,
        beatMs: 100,
        checkIntervalMs: CHECK_INTERVAL_MS,
      });
      await jobs.schedule({
        id: 'read',
        frequency,
        timeout: { hours: 1 },
        fn: async signal => {
          replica.runs++;
          while (options.runsOn && !signal.aborted) {
            await sleep(50);
          }
        },
      });
      return Object.assign(replica, { watch: () => jobs.watch() });
    }
    return { start, stopAll };
  }

  // Concurrent, because Backstage's scheduler polls only every five seconds.
  describe('on the real scheduler', () => {
    afterAll(() => cleanups.forEach(cleanup => cleanup()));

    it.concurrent(
      'restarts before its timeout when its process dies',
      async () => {
        const { start } = await setUp({ hours: 1 });
        const first = await start({ runsOn: true });
        await until(async () => first.runs > 0);
        const other = await start();
        await other.watch();
        await sleep(3 * CHECK_INTERVAL_MS);
        expect(other.warn).not.toHaveBeenCalled();

        first.isGone = true;

        expect(await until(async () => other.runs > 0)).toBe(true);
      },
    );

    it.concurrent(
      'restarts when its process stops before releasing it',
      async () => {
        const { start, stopAll } = await setUp({ hours: 1 });
        const first = await start({ runsOn: true, goesAt: 'done' });
        await until(async () => first.runs > 0);
        stopAll();
        const other = await start();
        await other.watch();

        expect(await until(async () => other.runs > 0)).toBe(true);
      },
    );

    it.concurrent.each<Moment>(['reserved', 'done'])(
      'runs again when its process is killed as soon as it is %s',
      async goesAt => {
        const { start } = await setUp({ seconds: 1 });
        const first = await start({ goesAt });
        await until(async () => first.isGone);
        const other = await start();
        await other.watch();

        expect(await until(async () => other.runs > 0)).toBe(true);
      },
    );

    it.concurrent('is not restarted between runs', async () => {
      const { start } = await setUp({ hours: 1 });
      const only = await start();
      await only.watch();
      await until(async () => only.runs > 0);
      await sleep(3 * CHECK_INTERVAL_MS);

      expect(only.runs).toBe(1);
      expect(only.warn).not.toHaveBeenCalled();
    });
  });
});

describe('the heartbeat timeout', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  const BEATS = [{ job: 'read', beat: 'one' }];

  async function setUp() {
    const scheduler = mockServices.scheduler.mock();
    const store = {
      saveRunningJob: jest.fn(),
      listRunningJobs: jest.fn(async () => BEATS),
      deleteRunningJob: jest.fn(),
    };
    const logger = mockServices.logger.mock();
    const jobs = new SharedJobs({ scheduler, store, logger });
    await jobs.schedule({
      id: 'read',
      frequency: { hours: 1 },
      timeout: { hours: 1 },
      fn: () => {},
    });
    await jobs.watch();
    const [{ fn }] = scheduler.scheduleTask.mock.lastCall!;
    const checkAfter = async (ms: number) => {
      jest.advanceTimersByTime(ms);
      await fn(new AbortController().signal);
    };
    return { store, lookAfter: checkAfter };
  }

  it('excludes the time of a slow database read', async () => {
    const { store, lookAfter: checkAfter } = await setUp();
    store.listRunningJobs.mockImplementation(async () => {
      jest.advanceTimersByTime(10_000);
      return BEATS;
    });

    await checkAfter(0);
    await checkAfter(0);
    expect(store.deleteRunningJob).not.toHaveBeenCalled();

    await checkAfter(10_000);
    expect(store.deleteRunningJob).toHaveBeenCalledTimes(1);
  });

  it('restarts after a database outage', async () => {
    const { store, lookAfter: checkAfter } = await setUp();
    await checkAfter(0);
    store.listRunningJobs.mockRejectedValueOnce(new Error('Away'));
    await expect(checkAfter(10_000)).rejects.toThrow('Away');

    await checkAfter(10_000);
    expect(store.deleteRunningJob).not.toHaveBeenCalled();

    await checkAfter(10_000);
    expect(store.deleteRunningJob).toHaveBeenCalledTimes(1);
  });
});

describe('work announced while its job is ending', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  it('starts the job again', async () => {
    const scheduler = mockServices.scheduler.mock();
    scheduler.triggerTask.mockRejectedValueOnce(new Error('It is running.'));
    const jobs = new SharedJobs({
      scheduler,
      store: {
        saveRunningJob: jest.fn(),
        listRunningJobs: jest.fn(),
        deleteRunningJob: jest.fn(),
      },
      logger: mockServices.logger.mock(),
    });

    await jobs.announceWork('read');
    await jest.runAllTimersAsync();

    expect(scheduler.triggerTask.mock.calls).toEqual([['read'], ['read']]);
  });
});
