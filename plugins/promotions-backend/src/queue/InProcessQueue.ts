import { Knex } from 'knex';
import { WakeRef } from '../database/Store';
import { KeyedScheduler } from '../lib/KeyedScheduler';
import { DueWorkScanner } from './DueWorkScanner';
import { QueueOptions } from './QueueOptions';
import { runHandler } from './runHandler';
import { DueWork, WorkHandler, WorkHandlers, WorkQueue } from './WorkQueue';

/** Single-process queue, used with SQLite. */
export class InProcessQueue implements WorkQueue {
  readonly #scanner: DueWorkScanner;
  #pools?: Record<
    WakeRef['kind'],
    { handler: WorkHandler; scheduler: KeyedScheduler }
  >;

  constructor(
    private readonly options: Pick<
      QueueOptions,
      'logger' | 'now' | 'scanIntervalMs'
    >,
  ) {
    this.#scanner = new DueWorkScanner({
      ...options,
      intervalMs: options.scanIntervalMs,
      found: work => work.forEach(ref => this.wake(ref)),
    });
  }

  readonly enqueue = async (tx: Knex.Transaction, due: WakeRef[]) => {
    tx.executionPromise.then(
      () => due.forEach(ref => this.wake(ref)),
      // Rolled back. The owner of the transaction gets the error.
      () => undefined,
    );
  };

  start({ due, handlers }: { due: DueWork; handlers: WorkHandlers }) {
    const pool = (handler: WorkHandler) => ({
      handler,
      scheduler: new KeyedScheduler(handler.concurrency),
    });
    this.#pools = {
      pipeline: pool(handlers.pipeline),
      promotion: pool(handlers.promotion),
      task: pool(handlers.task),
      train: pool(handlers.train),
    };
    this.#scanner.start(due);
  }

  async stop() {
    const pools = Object.values(this.#pools ?? {});
    this.#pools = undefined;
    await Promise.all([
      this.#scanner.stop(),
      ...pools.map(({ scheduler }) => scheduler.stop()),
    ]);
  }

  /** Ignored before `start`: the first scan finds the work. */
  wake({ kind, id, isUrgent }: WakeRef) {
    if (!this.#pools) {
      return;
    }
    const { handler, scheduler } = this.#pools[kind];
    const { logger } = this.options;
    if (scheduler.isRunning(id)) {
      handler.woken?.(id);
    }
    const job = async () => {
      const at = await runHandler({ kind, handler, logger }, id);
      if (at !== undefined) {
        this.#scanner.schedule(at);
      }
      if (!scheduler.hasBacklog) {
        this.#scanner.drained();
      }
      return undefined;
    };
    scheduler.set(id, job, { isUrgent });
  }

  schedule(at: string) {
    this.#scanner.schedule(at);
  }

  async hasReplicaWithoutTrains() {
    return false;
  }

  scanNow() {
    this.#scanner.scanNow();
  }
}
