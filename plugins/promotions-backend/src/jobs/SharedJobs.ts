import {
  LoggerService,
  SchedulerService,
  SchedulerServiceTaskInvocationDefinition,
  SchedulerServiceTaskScheduleDefinition,
} from '@backstage/backend-plugin-api';
import { randomUUID } from 'node:crypto';
import { Store } from '../store/Store';
import { messageOf } from '../support/messageOf';

/** How often a replica says that it still runs a job. */
const BEAT_MS = 3_000;
/** How often others look whether it has done so. */
const LOOK_MS = 10_000;
/** How long the scheduler may take to give back a job that has ended. */
const ENDING_MS = 3_000;

type Job = Omit<SchedulerServiceTaskScheduleDefinition, 'scope'> &
  SchedulerServiceTaskInvocationDefinition;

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
 */
export class SharedJobs {
  /** The last beat that was seen of each job. */
  #seen = new Map<string, string>();
  #seenAt = -Infinity;

  constructor(private readonly options: SharedJobsOptions) {}

  async schedule(job: Job): Promise<void> {
    await this.options.scheduler.scheduleTask({
      ...job,
      scope: 'global',
      fn: signal => this.#run(job, signal),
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
    let beat = '';
    const next = async () => {
      beat = randomUUID();
      await store.noteRunning({ job, beat }).catch(error => {
        logger.debug(`${job} could not be noted as running`, error);
      });
    };
    let noted = next();
    const timer = setInterval(() => {
      noted = noted.then(next);
    }, beatMs);
    try {
      await fn(signal);
    } finally {
      clearInterval(timer);
      await noted;
      // A process that stops may be gone before the scheduler has given the job
      // back: what is still noted is started again.
      if (!signal.aborted) {
        await store.forgetRunning({ job, beat }).catch(error => {
          logger.debug(`${job} could not be noted as ended`, error);
        });
      }
    }
  }

  async #restartAbandoned(): Promise<void> {
    const { store, scheduler, logger, lookMs = LOOK_MS } = this.options;
    // After a slow look the scheduler begins the next before a beat is due.
    if (performance.now() - this.#seenAt < lookMs / 2) {
      return;
    }
    const running = await store.listRunning();
    this.#seenAt = performance.now();
    const abandoned = running.filter(
      ({ job, beat }) => this.#seen.get(job) === beat,
    );
    this.#seen = new Map(running.map(({ job, beat }) => [job, beat]));
    for (const one of abandoned) {
      if (await store.forgetRunning(one)) {
        logger.warn(`The process that ran ${one.job} is gone. Starting again.`);
        // It may have ended just before its process did. Before Backstage 1.49,
        // a job cannot be cancelled, and is free again after its timeout.
        await scheduler.cancelTask?.(one.job).catch(error => {
          logger.debug(`${one.job} was not running: ${messageOf(error)}`);
        });
        await this.trigger(one.job);
      }
    }
  }
}
