import { LoggerService } from '@backstage/backend-plugin-api';
import { PgBoss } from 'pg-boss';
import { setTimeout as sleep } from 'node:timers/promises';
import { WakeRef } from '../../database/Store';
import { runHandler } from '../runHandler';
import { WorkHandler } from '../WorkQueue';

/** A due time in the past. */
const IMMEDIATELY = new Date(0).toISOString();
/** Retry delay after a database error. */
const RETRY_MS = 1_000;
/**
 * Attempts to release jobs on stop. After that, other replicas wait for them to
 * expire.
 */
const MAX_RELEASE_ATTEMPTS = 3;

/**
 * Fetches jobs of one kind from pg-boss and runs them, up to the handler's
 * concurrency. Only one job per work ID runs at a time, across all replicas.
 */
export class WorkerPool {
  /** Maps job IDs to work IDs. */
  readonly #running = new Map<string, string>();
  /** Finished jobs that have yet to be deleted. */
  readonly #done = new Map<string, { id: string; at?: string }>();
  #pullRequested = false;
  #loop?: Promise<void>;
  #stopped = true;
  #failing = false;
  #idle: Array<() => void> = [];

  constructor(
    private readonly options: {
      boss: Pick<PgBoss, 'fetch' | 'deleteJob' | 'touch'>;
      /** The pg-boss queue name. */
      queue: string;
      kind: WakeRef['kind'];
      handler: WorkHandler;
      logger: LoggerService;
      /** Called with the next due time of finished work. */
      onReschedule(at: string): void;
      /** Called for work that is released on stop, with its due time. */
      onHandOver(work: WakeRef, at: string): Promise<void>;
      /** Called when no job is queued or running. */
      drained(): void;
    },
  ) {}

  start() {
    this.#stopped = false;
    this.pull();
  }

  /** Fetches jobs if there are free slots. */
  pull() {
    if (!this.#stopped) {
      this.#pullRequested = true;
      this.#loop ??= this.#work();
    }
  }

  /** Notifies the handler if the woken work is running here. */
  woken(id: string) {
    if ([...this.#running.values()].includes(id)) {
      this.options.handler.woken?.(id);
    }
  }

  /** Sends a heartbeat for the running jobs. Never throws. */
  async heartbeat() {
    const { boss, queue, logger } = this.options;
    if (this.#running.size === 0) {
      return;
    }
    try {
      await boss.touch(queue, [...this.#running.keys()]);
    } catch (error) {
      logger.debug(`The heartbeat of ${queue} failed`, error as Error);
    }
  }

  /** Resolves when the running jobs have finished and been released. */
  async stop() {
    this.#stopped = true;
    if (this.#running.size > 0) {
      await new Promise<void>(resolve => this.#idle.push(resolve));
    }
    await this.#loop;
    for (let n = 0; n < MAX_RELEASE_ATTEMPTS && this.#done.size > 0; n++) {
      await this.#release().catch(error => this.#logFailure(error));
    }
  }

  /** Never throws. */
  async #work() {
    while (this.#pullRequested && !this.#stopped) {
      this.#pullRequested = false;
      try {
        await this.#release();
        await this.#fetch();
        this.#failing = false;
      } catch (error) {
        this.#pullRequested = true;
        this.#logFailure(error);
        await sleep(RETRY_MS);
      }
    }
    this.#loop = undefined;
  }

  async #fetch() {
    const { boss, queue, handler, drained } = this.options;
    const freeSlots = handler.concurrency - this.#running.size;
    if (freeSlots <= 0) {
      return;
    }
    const jobs = await boss.fetch<{ id: string }>(queue, {
      batchSize: freeSlots,
      // Skip work that is already running on any replica.
      groupConcurrency: 1,
    });
    for (const job of jobs) {
      if (this.#stopped) {
        this.#done.set(job.id, { id: job.data.id, at: IMMEDIATELY });
        continue;
      }
      this.#running.set(job.id, job.data.id);
      void this.#run(job.id, job.data.id);
    }
    if (jobs.length === 0 && this.#running.size === 0) {
      drained();
    }
  }

  /** Never throws. */
  async #run(jobId: string, id: string) {
    const at = await runHandler(this.options, id);
    this.#running.delete(jobId);
    this.#done.set(jobId, { id, at });
    if (at !== undefined && !this.#stopped) {
      this.options.onReschedule(at);
    }
    if (this.#running.size === 0) {
      this.#idle.splice(0).forEach(resolve => resolve());
    }
    // A slot is free, and another job for the same work may be queued.
    this.pull();
  }

  async #release() {
    const { boss, queue, kind, onHandOver } = this.options;
    const done = new Map(this.#done);
    if (done.size === 0) {
      return;
    }
    await boss.deleteJob(queue, [...done.keys()]);
    for (const [jobId, { id, at }] of done) {
      this.#done.delete(jobId);
      if (this.#stopped && at !== undefined) {
        await onHandOver({ kind, id }, at);
      }
    }
  }

  #logFailure(error: unknown) {
    if (!this.#failing) {
      this.#failing = true;
      this.options.logger.warn(
        `Failed to read queue ${this.options.queue}; retrying`,
        error as Error,
      );
    }
  }
}
