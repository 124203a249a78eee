import { Enqueue, WakeRef } from '../database/Store';

/** Processes one kind of work. */
export interface WorkHandler {
  /** Maximum concurrent runs in this process. */
  concurrency: number;
  /**
   * Never runs concurrently for the same ID. To run again later, store the due
   * time and return it. If it throws, the next scan finds the work again.
   */
  run(id: string): Promise<string | undefined>;
  /**
   * Called if the work is woken while it runs here. It runs once more
   * afterwards.
   */
  woken?(id: string): void;
}

export type WorkHandlers = Record<WakeRef['kind'], WorkHandler>;

/** The source of truth for due work. The queue only triggers checks. */
export interface DueWork {
  /** Longest waiting first. */
  due(now: Date, limit: number): Promise<WakeRef[]>;
  /** The next due time after `now`. */
  nextDueAt(now: Date): Promise<string | undefined>;
}

/**
 * Schedules engine passes, promotions and tasks. Due times are in the store, so
 * the next scan recovers any work that the queue loses.
 */
export interface WorkQueue {
  /** Enqueues work if and when the transaction commits. Used by the store. */
  readonly enqueue: Enqueue;
  /** Runs the work as soon as possible. Redundant calls are safe. */
  wake(work: WakeRef): void;
  /** Schedules a scan for a due time that is already stored. */
  schedule(at: string): void;
  /** Scans for due work immediately. */
  scanNow(): void;
  /**
   * Whether a connected replica lacks support for trains, and so would start a
   * train's members out of order.
   */
  hasReplicaWithoutTrains(): Promise<boolean>;
  start(options: { due: DueWork; handlers: WorkHandlers }): void;
  /**
   * Stops taking work, waits for running work, and leaves the rest to other
   * replicas. The caller must abort the running work.
   */
  stop(): Promise<void>;
}
