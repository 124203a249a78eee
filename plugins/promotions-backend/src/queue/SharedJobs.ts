import {
  LoggerService,
  SchedulerService,
  SchedulerServiceTaskInvocationDefinition,
} from '@backstage/backend-plugin-api';
import { durationToMilliseconds, HumanDuration } from '@backstage/types';
import { randomUUID } from 'node:crypto';
import { Store } from '../database/Store';
import { CatalogUnavailableError } from '../lib/catalogOutage';
import { messageOf } from '../lib/messageOf';

/** Heartbeat interval of a running job. */
const HEARTBEAT_INTERVAL_MS = 3_000;
/** How often replicas check the heartbeats. */
const CHECK_INTERVAL_MS = 10_000;
/** How long the scheduler may take to release a finished job. */
const RELEASE_DELAY_MS = 3_000;
/** Prefix of a run's last heartbeat. With the UUID, it must fit the 40 characters of `beat`. */
const ENDED = 'end:';

interface Job extends SchedulerServiceTaskInvocationDefinition {
  frequency: HumanDuration;
  timeout: HumanDuration;
  /** At most the frequency. */
  initialDelay?: HumanDuration;
}

/** The last heartbeat that this replica observed for a job. */
interface ObservedJob {
  everyMs: number;
  beat?: string;
  /** Monotonic time. Undefined until a check succeeds. */
  since?: number;
}

export interface SharedJobsOptions {
  scheduler: SchedulerService;
  store: Pick<Store, 'saveRunningJob' | 'listRunningJobs' | 'deleteRunningJob'>;
  logger: LoggerService;
  beatMs?: number;
  checkIntervalMs?: number;
}

/**
 * Scheduled jobs that run on one replica at a time.
 *
 * The scheduler reserves a job until its timeout, even if the process dies. A
 * running job therefore sends heartbeats, and any replica restarts it when they
 * stop. If a process dies just before the first heartbeat or after the last,
 * the job is restarted when its next run is overdue.
 */
export class SharedJobs {
  readonly #seen = new Map<string, ObservedJob>();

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

  /** Starts the job unless it is running. */
  async trigger(id: string): Promise<void> {
    await this.#start(id);
  }

  /**
   * Triggers a job that checks for more work before it ends. A run may be past
   * its last check, so this triggers once more after it should have ended.
   */
  async announceWork(id: string): Promise<void> {
    if (!(await this.#start(id))) {
      setTimeout(() => this.#start(id), RELEASE_DELAY_MS).unref();
    }
  }

  /** Starts monitoring the jobs of all replicas. */
  async watch(): Promise<void> {
    const { scheduler, checkIntervalMs = CHECK_INTERVAL_MS } = this.options;
    await scheduler.scheduleTask({
      id: 'restart-jobs',
      frequency: { milliseconds: checkIntervalMs },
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
    const { store, logger, beatMs = HEARTBEAT_INTERVAL_MS } = this.options;
    const sendHeartbeat = (prefix = '') =>
      store
        .saveRunningJob({ job, beat: prefix + randomUUID() })
        .catch(error => {
          logger.debug(`Failed to write the heartbeat of ${job}`, error);
        });
    let lastWrite = sendHeartbeat();
    const timer = setInterval(() => {
      lastWrite = lastWrite.then(() => sendHeartbeat());
    }, beatMs);
    try {
      await fn(signal);
    } catch (error) {
      // The scheduler would log the same outage at every run.
      if (!(error instanceof CatalogUnavailableError)) {
        throw error;
      }
    } finally {
      clearInterval(timer);
      await lastWrite;
      // Without a final heartbeat, an aborted job is restarted before its next
      // scheduled run.
      if (!signal.aborted) {
        await sendHeartbeat(ENDED);
      }
    }
  }

  async #restartAbandoned(): Promise<void> {
    const { store, checkIntervalMs = CHECK_INTERVAL_MS } = this.options;
    const checkedAt = performance.now();
    const beats = await store.listRunningJobs().catch(error => {
      // If the database is unreachable, running jobs could not write their heartbeats
      // either. Restart the timeouts, so that those jobs do not appear abandoned.
      for (const seen of this.#seen.values()) {
        seen.since = undefined;
      }
      throw error;
    });
    for (const [job, seen] of this.#seen) {
      const beat = beats.find(item => item.job === job)?.beat;
      const isRunning = beat !== undefined && !beat.startsWith(ENDED);
      // Checks are unevenly spaced, so allow the next one to be slightly early.
      const timeoutMs = 0.9 * checkIntervalMs + (isRunning ? 0 : seen.everyMs);
      if (seen.since === undefined || beat !== seen.beat) {
        seen.beat = beat;
        seen.since = performance.now();
      } else if (checkedAt - seen.since > timeoutMs) {
        seen.since = performance.now();
        await this.#restart(job, beat);
      }
    }
  }

  async #restart(job: string, beat: string | undefined): Promise<void> {
    const { store, scheduler, logger } = this.options;
    if (beat !== undefined && !(await store.deleteRunningJob({ job, beat }))) {
      // The job is alive, or another replica is restarting it.
      return;
    }
    logger.warn(`No heartbeat from job ${job}. Restarting it.`);
    // Before Backstage 1.49, a job cannot be cancelled, and is free again after
    // its timeout.
    await scheduler.cancelTask?.(job).catch(error => {
      logger.debug(`${job} was not running: ${messageOf(error)}`);
    });
    await this.trigger(job);
  }
}
