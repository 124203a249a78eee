import pLimit, { Limit } from 'p-limit';
import { Gathering } from './Gathering';

/** Polls that can start within this time are claimed in one batch. */
const SOON_MS = 500;
const MOST_TOGETHER = 500;
/** Weight of the latest request in the moving average of durations. */
const NEWEST = 0.1;

/**
 * Limits the number of concurrent outbound requests, and tracks their average
 * duration.
 */
export class Turns {
  readonly #limit: Limit;
  #takesMs = SOON_MS;

  constructor(
    private readonly concurrency: number,
    private readonly gathering: Gathering,
  ) {
    this.#limit = pLimit(concurrency);
  }

  async take<T>(ask: () => Promise<T>): Promise<T> {
    return this.gathering.during(() =>
      this.#limit(async () => {
        const begun = performance.now();
        try {
          return await ask();
        } finally {
          const tookMs = performance.now() - begun;
          this.#takesMs += NEWEST * (tookMs - this.#takesMs);
        }
      }),
    );
  }

  /**
   * Number of requests that can be expected to start within the batch window.
   */
  get soon(): number {
    return Math.min(
      MOST_TOGETHER,
      Math.floor((this.concurrency * SOON_MS) / Math.max(1, this.#takesMs)),
    );
  }
}
