import {
  LoggerService,
  SchedulerService,
  SchedulerServiceTaskInvocationDefinition,
} from '@backstage/backend-plugin-api';
import { durationToMilliseconds, HumanDuration } from '@backstage/types';
import { randomUUID } from 'node:crypto';
import { Store } from '../database/Store';
import { messageOf } from '../lib/messageOf';

/** How often a replica says that it still runs a job. */
const BEAT_MS = 3_000;
/** How often others look whether it has done so. */
const LOOK_MS = 10_000;
/** How long the scheduler may take to give back a job that has ended. */
const ENDING_MS = 3_000;
/** How the last beat of a run begins. With a UUID it fills the column. */
const ENDED = 'end:';

interface Job extends SchedulerServiceTaskInvocationDefinition {
  frequency: HumanDuration;
  timeout: HumanDuration;
  /** At most the frequency. */
  initialDelay?: HumanDuration;
}

/** What this replica has last seen of a job. */
interface Seen {
  everyMs: number;
  beat?: string;
  /** By the monotonic clock; undefined until a look succeeds. */
  since?: number;
}

/** What {@link SharedJobs} need. */
export interface SharedJobsOptions {
  scheduler: SchedulerService;
  store: Pick<Store, 'noteRunning' | 'listRunning' | 'forgetRunning'>;
  logger: LoggerService;
  beatMs?: number;
  lookMs?: number;
}

/**
 * Jobs that one of several replicas runs.
 *
 * The scheduler reserves a job for a replica until its timeout, even if the
 * process is gone. So whoever runs one says so every few seconds, and when that
 * stops, another replica, or the same one after its restart, starts it again.
 * A process can also go just before the first beat or just after the last,
 * with the job reserved: that shows when the next run is overdue.
 */
export class SharedJobs {
  readonly #seen = new Map<string, Seen>();

  constructor(private readonly options: SharedJobsOptions) {}

  async schedule(job: Job): Promise<void> {
    await this.options.scheduler.scheduleTask({
      ...job,
      scope: 'global',
      fn: signal => this.#run(job, signal),
    });
    this.#seen.set(job.id, {
      everyMs: durationToMilliseconds(job.frequency),
    });
  }

  /** Runs it now, unless it is running. */
  async trigger(id: string): Promise<void> {
    await this.#start(id);
  }

  /**
   * There is new work for a job that looks for more before it ends. A run may
   * be past its last look, so it is asked once more when that would be over.
   */
  async announceWork(id: string): Promise<void> {
    if (!(await this.#start(id))) {
      setTimeout(() => this.#start(id), ENDING_MS).unref();
    }
  }

  /** Looks after the jobs of all replicas from now on. */
  async watch(): Promise<void> {
    const { scheduler, lookMs = LOOK_MS } = this.options;
    await scheduler.scheduleTask({
      id: 'restart-jobs',
      frequency: { milliseconds: lookMs },
      timeout: { minutes: 1 },
      scope: 'local',
      fn: () => this.#restartAbandoned(),
    });
  }

  async #start(id: string): Promise<boolean> {
    const { scheduler, logger } = this.options;
    try {
      await scheduler.triggerTask(id);
      return true;
    } catch (error) {
      logger.debug(`${id} is already running: ${messageOf(error)}`);
      return false;
    }
  }

  async #run({ id: job, fn }: Job, signal: AbortSignal): Promise<void> {
    const { store, logger, beatMs = BEAT_MS } = this.options;
    const note = (prefix = '') =>
      store.noteRunning({ job, beat: prefix + randomUUID() }).catch(error => {
        logger.debug(`The state of ${job} could not be noted`, error);
      });
    let noted = note();
    const timer = setInterval(() => {
      noted = noted.then(() => note());
    }, beatMs);
    try {
      await fn(signal);
    } finally {
      clearInterval(timer);
      await noted;
      // What was cut short is started again without waiting for its next turn.
      if (!signal.aborted) {
        await note(ENDED);
      }
    }
  }

  async #restartAbandoned(): Promise<void> {
    const { store, lookMs = LOOK_MS } = this.options;
    const askedAt = performance.now();
    const beats = await store.listRunning().catch(error => {
      // Nobody could note a beat either, so the wait for one begins anew.
      for (const seen of this.#seen.values()) {
        seen.since = undefined;
      }
      throw error;
    });
    for (const [job, seen] of this.#seen) {
      const beat = beats.find(one => one.job === job)?.beat;
      const isRunning = beat !== undefined && !beat.startsWith(ENDED);
      // Looks are not evenly spaced; the next one is to count if a little early.
      const patienceMs = 0.9 * lookMs + (isRunning ? 0 : seen.everyMs);
      if (seen.since === undefined || beat !== seen.beat) {
        seen.beat = beat;
        seen.since = performance.now();
      } else if (askedAt - seen.since > patienceMs) {
        seen.since = performance.now();
        await this.#restart(job, beat);
      }
    }
  }

  async #restart(job: string, beat: string | undefined): Promise<void> {
    const { store, scheduler, logger } = this.options;
    if (beat !== undefined && !(await store.forgetRunning({ job, beat }))) {
      // It has gone on, or another replica restarts it.
      return;
    }
    logger.warn(`No process reports that it runs ${job}. Starting it again.`);
    // Before Backstage 1.49, a job cannot be cancelled, and is free again after
    // its timeout.
    await scheduler.cancelTask?.(job).catch(error => {
      logger.debug(`${job} was not running: ${messageOf(error)}`);
    });
    await this.trigger(job);
  }
}
