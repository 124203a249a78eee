import {
  ENGINE_ACTOR,
  predatesPause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { randomUUID } from 'node:crypto';
import { ulid } from 'ulid';
import {
  LeaseLostError,
  Store,
  WorkLease,
  WorkRef,
} from '../../database/Store';
import { advance } from './advance';
import { loadAbortedTask, withdrawAbortedTask } from './abortedTask';
import { LeaseRenewer } from '../leases/LeaseRenewer';
import { ResourceLeases } from '../leases/ResourceLeases';
import { Work, workOf } from '../../engine/work/work';
import { sweepWorkDirs } from '../session/WorkDirs';
import { createLogSink, workHost, WorkDependencies } from './workHost';

/** Options of {@link StepWorker}. */
export interface StepWorkerOptions extends WorkDependencies {
  store: WorkDependencies['store'] &
    Pick<
      Store,
      | 'claimResource'
      | 'claimWork'
      | 'deleteExpiredResourceLeases'
      | 'extendLease'
      | 'getTask'
      | 'releaseResource'
      | 'releaseWork'
    >;
  /**
   * Lease duration. Other workers can take over once a lease expires. Defaults
   * to {@link LEASE_MS}.
   */
  leaseMs?: number;
  /** How long running steps may continue at shutdown. Defaults to 5,000. */
  drainMs?: number;
  /** When all automation was paused, if it is. Work that was created earlier runs no step. */
  pausedSince?: string;
  /** Defaults to {@link SWEEP_INTERVAL_MS}. */
  sweepIntervalMs?: number;
}

/** Default lease duration. */
export const LEASE_MS = 20_000;

/** Interval between searches for leftover directories. Longer than a preview. */
const SWEEP_INTERVAL_MS = 5 * 60_000;

/** A promotion or task that this worker is processing. */
interface ActiveRun {
  /** Set once the lease is acquired. */
  renewer?: LeaseRenewer;
  /** Whether it was woken during the run. */
  woken: boolean;
}

/**
 * Runs the steps of promotions and tasks. Any number of workers share the work
 * through leases in the database: a worker claims work that is unleased or
 * whose lease has expired. The queue decides what to run and when.
 */
export class StepWorker {
  readonly #id = randomUUID();
  readonly #activeRuns = new Map<string, ActiveRun>();
  readonly #resourceLeases: ResourceLeases;
  #sweeper?: NodeJS.Timeout;
  #stopped = false;
  #idle: Array<() => void> = [];

  constructor(private readonly options: StepWorkerOptions) {
    // Half of the work's lease, so that these leases have expired when another replica
    // takes over the work of one that has died.
    const leaseMs = (options.leaseMs ?? LEASE_MS) / 2;
    this.#resourceLeases = new ResourceLeases({ ...options, leaseMs });
  }

  /** Starts to remove leftover working directories and resource leases. */
  start() {
    const { sweepIntervalMs = SWEEP_INTERVAL_MS } = this.options;
    void this.#sweep();
    this.#sweeper = setInterval(() => void this.#sweep(), sweepIntervalMs);
  }

  /**
   * Shuts down. Running steps get `drainMs` to finish, then they are halted and
   * their leases are released.
   *
   * @param onDeadline - called after `drainMs`, to cancel git reads that ignore
   * the halt signal
   */
  async stop(onDeadline?: () => void) {
    const { drainMs = 5_000 } = this.options;
    this.#stopped = true;
    clearInterval(this.#sweeper);
    if (this.#activeRuns.size === 0) {
      return;
    }
    const idle = new Promise<void>(resolve => this.#idle.push(resolve));
    const drained = setTimeout(() => {
      this.#activeRuns.forEach(({ renewer }) => renewer?.halt('stop'));
      onDeadline?.();
    }, drainMs);
    await idle;
    clearTimeout(drained);
  }

  /**
   * Signals a change, such as an abort, to work that this worker is running.
   */
  woken({ id }: Pick<WorkRef, 'id'>) {
    const activeRun = this.#activeRuns.get(id);
    if (activeRun) {
      activeRun.woken = true;
      void activeRun.renewer?.check();
    }
  }

  /**
   * Advances the work, unless it is leased, finished or already running here.
   * After an unexpected error the lease is left to expire, which delays the
   * retry.
   *
   * @returns when to run it again, or undefined if this worker has nothing more
   * to do
   */
  async run(work: WorkRef): Promise<string | undefined> {
    const { logger, now } = this.options;
    if (this.#stopped || this.#activeRuns.has(work.id)) {
      return undefined;
    }
    const activeRun: ActiveRun = { woken: false };
    this.#activeRuns.set(work.id, activeRun);
    try {
      const wakeAt = await this.#claimAndAdvance(work, activeRun);
      return wakeAt && activeRun.woken ? now().toISOString() : wakeAt;
    } catch (error) {
      if (!(error instanceof LeaseLostError)) {
        throw error;
      }
      logger.info(
        `Lost the lease on ${work.kind} ${work.id}; another worker will continue`,
      );
      await this.#cleanUp(work, activeRun);
      return undefined;
    } finally {
      this.#activeRuns.delete(work.id);
      if (this.#activeRuns.size === 0) {
        this.#idle.splice(0).forEach(resolve => resolve());
      }
    }
  }

  async #claimAndAdvance(
    ref: WorkRef,
    activeRun: ActiveRun,
  ): Promise<string | undefined> {
    const { store, now, leaseMs = LEASE_MS } = this.options;
    const reading = LeaseRenewer.read(now);
    const lease = await store.claimWork(ref, this.#id, now(), leaseMs);
    if (!lease) {
      await this.#cleanUp(ref, activeRun);
      return undefined;
    }
    const { work, renewer, log, host } = this.#createHost(lease, activeRun);
    if (work.predatesPause && work.task) {
      // This task started before automation was paused. Run a pass first, which aborts
      // the task's whole stage run, so that the abort does not count as a failure.
      await this.options.engine.reconcile(work.pipelineId);
      return undefined;
    }
    renewer.start(reading);
    try {
      if (activeRun.woken) {
        await renewer.check();
      }
      const result = await advance(work, host);
      if (result.phase !== 'Running') {
        return undefined;
      }
      await store.releaseWork(ref, lease.fence, result.wakeAt, {
        isAborted: work.abortRequestedBy !== undefined,
      });
      return result.wakeAt;
    } finally {
      renewer.stop();
      await log.flush();
    }
  }

  /** Work that cannot be leased may be an aborted task that needs cleanup. */
  async #cleanUp({ kind, id }: WorkRef, activeRun: ActiveRun): Promise<void> {
    const ended =
      kind === 'task' &&
      !this.#stopped &&
      (await loadAbortedTask(this.options.store, id));
    if (ended) {
      const { work, renewer, host } = this.#createHost(ended, activeRun);
      // There is no lease to renew; the renewer only provides the halt signal.
      renewer.stop();
      await withdrawAbortedTask(work, host);
    }
  }

  #workOf(lease: WorkLease): Work {
    const work = workOf(lease);
    const { createdAt } = lease.kind === 'task' ? lease.task : lease.promotion;
    return predatesPause(createdAt, this.options.pausedSince)
      ? { ...work, predatesPause: true, abortRequestedBy: ENGINE_ACTOR }
      : work;
  }

  #createHost(lease: WorkLease, activeRun: ActiveRun) {
    const { options } = this;
    const { store, now, leaseMs = LEASE_MS, logger } = options;
    const { fence } = lease;
    const work = this.#workOf(lease);
    const { ref } = work;
    const renewer = new LeaseRenewer({
      store,
      work: ref,
      fence,
      leaseMs,
      now,
      logger,
      isAborted: work.abortRequestedBy !== undefined,
    });
    const log = createLogSink(options, work);
    activeRun.renewer = renewer;
    const host = workHost(
      options,
      { work, lease, renewer, log },
      () => this.#stopped,
    );
    const resourceLeases = this.#resourceLeases;
    return { work, renewer, log, host: { ...host, resourceLeases } };
  }

  async #sweep() {
    const { store, workDirBase, logger, now } = this.options;
    // IDs sort by time. A recent one may belong to a preview, which is not stored.
    const recent = ulid(now().getTime() - SWEEP_INTERVAL_MS);
    try {
      await store.deleteExpiredResourceLeases(now());
      await sweepWorkDirs(workDirBase, async id => {
        if (id > recent || this.#activeRuns.has(id)) {
          return true;
        }
        const promotion = await store.getPromotion(id);
        const task = promotion ? undefined : await store.getTask(id);
        return (
          promotion?.promotion.phase === 'Running' ||
          task?.task.state === 'Pending' ||
          task?.task.state === 'Progressing'
        );
      });
    } catch (error) {
      logger.warn(
        `Failed to remove leftover leases or working directories in ${workDirBase}`,
        error as Error,
      );
    }
  }
}
