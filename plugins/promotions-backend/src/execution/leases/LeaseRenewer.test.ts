import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import {
  describeEachDatabase,
  describeSqlite,
  TestDatabases,
} from '@promotions/testkit/databases';
import { TestServer } from '@promotions/testkit/net';
import {
  freight,
  promotion,
  storeWithPipeline,
} from '@promotions/testkit/fixtures';
import { fencedOutboundTo } from '@promotions/testkit/engine';
import { LeaseLostError, Store, WorkRef } from '../../database/Store';
import { LeaseRenewer } from './LeaseRenewer';
import { LEASE_MS } from '../worker/StepWorker';

const { logger } = createMockStepContext({ config: {} });
const WORK: WorkRef = { kind: 'promotion', id: 'P1' };

/** Interval of the scan for due work. */
const SCAN_MS = 5_000;

/** A process that can be paused: time passes, but its timers do not fire. */
class PausableProcess {
  elapsed = 1_000_000;
  wall = Date.parse('2026-01-10T12:00:00.000Z');

  readonly now = () => new Date(this.wall);

  pass(ms: number) {
    this.elapsed += ms;
    this.wall += ms;
  }

  renewer(extendLease: Store['extendLease'], fence = 1) {
    const renewer = new LeaseRenewer({
      store: { extendLease },
      work: WORK,
      fence,
      leaseMs: LEASE_MS,
      now: this.now,
      elapsed: () => this.elapsed,
      logger,
    });
    renewer.start(LeaseRenewer.read(this.now, () => this.elapsed));
    return renewer;
  }
}

describe('confirming a lease before a side effect', () => {
  beforeEach(() => jest.useFakeTimers({ doNotFake: ['performance'] }));
  afterEach(() => jest.useRealTimers());

  it('skips the renewal while the lease is fresh', async () => {
    const extend = jest.fn();
    const time = new PausableProcess();
    const renewer = time.renewer(extend);
    time.pass(LEASE_MS * 0.6 - 1);
    await renewer.confirm();
    expect(extend).not.toHaveBeenCalled();
  });

  it('renews a lease that is no longer fresh', async () => {
    const extend = jest.fn(async () => ({ abortRequested: false }));
    const time = new PausableProcess();
    const renewer = time.renewer(extend);
    time.pass(LEASE_MS * 0.6);
    await renewer.confirm();
    expect(extend).toHaveBeenCalledTimes(1);
    // The renewal made it fresh again.
    time.pass(LEASE_MS * 0.6 - 1);
    await renewer.confirm();
    expect(extend).toHaveBeenCalledTimes(1);
  });

  it.each<[string, (time: PausableProcess) => void]>([
    ['the machine slept', time => (time.wall += LEASE_MS)],
    ['the clock was set back', time => (time.wall -= LEASE_MS)],
    ['the process was paused', time => (time.elapsed += LEASE_MS)],
  ])('renews the lease when %s', async (_name, happen) => {
    const extend = jest.fn(async () => ({ abortRequested: false }));
    const time = new PausableProcess();
    const renewer = time.renewer(extend);
    happen(time);
    await renewer.confirm();
    expect(extend).toHaveBeenCalledTimes(1);
  });

  it('throws when another worker took over', async () => {
    const time = new PausableProcess();
    const renewer = time.renewer(async () => {
      throw new LeaseLostError('another worker owns it');
    });
    time.pass(LEASE_MS * 3);
    await expect(renewer.confirm()).rejects.toThrow(LeaseLostError);
    expect(renewer.signal.reason).toMatchObject({ kind: 'lost' });
    await expect(renewer.confirm()).rejects.toThrow(LeaseLostError);
  });

  it('throws after the work ended or was released', async () => {
    const extend = jest.fn();
    const renewer = new PausableProcess().renewer(extend);
    renewer.stop();
    await expect(renewer.confirm()).rejects.toThrow(LeaseLostError);
    await renewer.check();
    expect(extend).not.toHaveBeenCalled();
  });

  it('throws when an abort was requested', async () => {
    const time = new PausableProcess();
    const renewer = time.renewer(async () => ({ abortRequested: true }));
    time.pass(LEASE_MS * 0.7);
    await expect(renewer.confirm()).rejects.toThrow('It was aborted.');
    // Cleanup is still allowed.
    await renewer.confirmHeld();
    renewer.stop();
    await expect(renewer.confirmHeld()).rejects.toThrow('Another worker');
  });

  it('throws when the database fails', async () => {
    const time = new PausableProcess();
    const renewer = time.renewer(async () => {
      throw new Error('The database is unavailable.');
    });
    time.pass(LEASE_MS * 0.7);
    await expect(renewer.confirm()).rejects.toThrow(LeaseLostError);
  });

  it('throws when the database does not respond in time', async () => {
    const time = new PausableProcess();
    const renewer = time.renewer(() => new Promise(() => {}));
    time.pass(LEASE_MS * 0.7);
    const confirmed = renewer.confirm();
    jest.advanceTimersByTime(LEASE_MS);
    await expect(confirmed).rejects.toThrow(LeaseLostError);
  });

  it('throws when the process is paused during the renewal', async () => {
    const time = new PausableProcess();
    const renewer = time.renewer(async () => {
      time.pass(LEASE_MS * 2);
      return { abortRequested: false };
    });
    time.pass(LEASE_MS * 0.7);
    await expect(renewer.confirm()).rejects.toThrow(LeaseLostError);
  });
});

async function withRunning(databases: TestDatabases) {
  const all = await storeWithPipeline(databases);
  await all.change({
    freightCreated: [freight(1)],
    promotionsCreated: [promotion(all.id, 'P1', 'dev', freight(1))],
    promotionsUpdated: [{ id: 'P1', phase: 'Running' }],
  });
  return all;
}

const claim = (store: Store, worker: string, now: Date) =>
  store.claimWork(WORK, worker, now, LEASE_MS);

describeEachDatabase('a paused worker that lost its lease', databases => {
  it('sends no more writes after it resumes', async () => {
    const server = await TestServer.start(() => ({}));
    try {
      const { store, database } = await withRunning(databases);
      const time = new PausableProcess();
      const old = await claim(store, 'paused', time.now());
      const renewer = time.renewer(store.extendLease.bind(store), old!.fence);
      const outbound = fencedOutboundTo([server.host], () => renewer.confirm());
      await outbound.fetch(`${server.url}/before`, { method: 'POST' });

      time.pass(60_000);
      if (databases.client === 'pg') {
        // Leases use PostgreSQL's clock, which the test does not advance.
        await database.knex('promotions').decrement('lease_until', 60_000);
      }
      expect(await claim(store, 'other', time.now())).toMatchObject({
        fence: old!.fence + 1,
      });

      await expect(
        outbound.fetch(`${server.url}/after`, { method: 'POST' }),
      ).rejects.toThrow(LeaseLostError);
      // Reads are still allowed.
      await outbound.fetch(`${server.url}/look`, {});
      expect(server.recorded.map(({ path }) => path)).toEqual([
        '/before',
        '/look',
      ]);
      renewer.stop();
    } finally {
      await server.stop();
    }
  });
});

describeSqlite('the work of an unresponsive worker', databases => {
  it('is taken over within 30 seconds, regardless of scan timing', async () => {
    const { store } = await withRunning(databases);
    const time = new PausableProcess();
    const start = time.now();
    await claim(store, 'silent', start);
    const after = (ms: number) => new Date(start.getTime() + ms);
    for (let phase = 0; phase < SCAN_MS; phase += 250) {
      let found = phase;
      while (!(await store.claimableWork(after(found), 1)).length) {
        found += SCAN_MS;
      }
      expect(found).toBeGreaterThan(LEASE_MS);
      expect(found).toBeLessThanOrEqual(LEASE_MS + SCAN_MS);
    }
    expect(LEASE_MS + SCAN_MS).toBeLessThan(30_000);
    expect(await claim(store, 'other', after(LEASE_MS + 1))).toBeDefined();
  });
});
