import pLimit, { LimitFunction } from 'p-limit';
import { WriteBatcher } from '../../lib/WriteBatcher';

/** Polls that can start within this time are claimed in one batch. */
const BATCH_WINDOW_MS = 500;
/**
 * Limited because the polls of a batch run in the same event loop iterations, and
 * their snapshots are in memory at the same time.
 */
const MAX_BATCH_SIZE = 50;
/** Weight of the latest request in the moving average of durations. */
const SMOOTHING_FACTOR = 0.1;

/**
 * Limits the number of concurrent outbound requests, and tracks their average
 * duration.
 */
export class RequestLimiter {
  readonly #limit: LimitFunction;
  #averageMs = BATCH_WINDOW_MS;

  constructor(
    private readonly concurrency: number,
    private readonly batcher: WriteBatcher,
  ) {
    this.#limit = pLimit(concurrency);
  }

  async run<T>(request: () => Promise<T>): Promise<T> {
    return this.batcher.track(() =>
      this.#limit(async () => {
        const startedAt = performance.now();
        try {
          return await request();
        } finally {
          const tookMs = performance.now() - startedAt;
          this.#averageMs += SMOOTHING_FACTOR * (tookMs - this.#averageMs);
        }
      }),
    );
  }

  /**
   * Number of requests that can be expected to start within the batch window.
   */
  get batchSize(): number {
    return Math.min(
      MAX_BATCH_SIZE,
      Math.floor(
        (this.concurrency * BATCH_WINDOW_MS) / Math.max(1, this.#averageMs),
      ),
    );
  }
}
