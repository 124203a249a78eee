import { Knex } from 'knex';
import { WakeRef } from '../database/Store';
import { KeyedScheduler } from '../lib/KeyedScheduler';
import { Agenda } from './Agenda';
import { QueueOptions } from './QueueOptions';
import { runHandler } from './runHandler';
import { DueWork, WorkHandler, WorkHandlers, WorkQueue } from './WorkQueue';

/** The queue within one process, for a database that serves only one. */
export class InProcessQueue implements WorkQueue {
  readonly #agenda: Agenda;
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
    this.#agenda = new Agenda({
      ...options,
      intervalMs: options.scanIntervalMs,
      found: work => work.forEach(ref => this.wake(ref)),
    });
  }

  readonly enqueue = async (tx: Knex.Transaction, due: WakeRef[]) => {
    tx.executionPromise.then(
      () => due.forEach(ref => this.wake(ref)),
      // It was rolled back, which whoever began it is told.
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
    };
    this.#agenda.start(due);
  }

  async stop() {
    const pools = Object.values(this.#pools ?? {});
    this.#pools = undefined;
    await Promise.all([
      this.#agenda.stop(),
      ...pools.map(({ scheduler }) => scheduler.stop()),
    ]);
  }

  /** What is woken before the start is found then. */
  wake({ kind, id }: WakeRef) {
    if (!this.#pools) {
      return;
    }
    const { handler, scheduler } = this.#pools[kind];
    const { logger } = this.options;
    if (scheduler.isRunning(id)) {
      handler.woken?.(id);
    }
    scheduler.set(id, async () => {
      const at = await runHandler({ kind, handler, logger }, id);
      if (at !== undefined) {
        this.#agenda.schedule(at);
      }
      if (!scheduler.hasBacklog) {
        this.#agenda.drained();
      }
      return undefined;
    });
  }

  schedule(at: string) {
    this.#agenda.schedule(at);
  }

  lookAround() {
    this.#agenda.lookAround();
  }
}
