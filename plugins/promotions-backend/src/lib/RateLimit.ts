import { LRUCache } from 'lru-cache';

export interface RateLimitOptions {
  /** Refill rate in tokens per second. */
  perSecond: number;
  /** Capacity of the bucket. */
  burst: number;
  now: () => Date;
}

/** Maximum number of tracked keys. An evicted key starts with a full bucket. */
const MAX_KEYS = 10_000;

/** In-memory rate limiter with one token bucket per key. */
export class RateLimit {
  readonly #options: RateLimitOptions;
  readonly #buckets = new LRUCache<string, { left: number; at: number }>({
    // `max` would allocate all entries in advance.
    maxSize: MAX_KEYS,
    sizeCalculation: () => 1,
  });

  constructor(options: RateLimitOptions) {
    this.#options = options;
  }

  /**
   * Takes a token if one is available.
   *
   * @returns seconds until the next token, or 0 if one was taken
   */
  take(key: string): number {
    const { perSecond, now } = this.#options;
    const at = now().getTime();
    const left = this.#left(key, at);
    if (left < 1) {
      return Math.max(1, Math.ceil((1 - left) / perSecond));
    }
    this.#buckets.set(key, { left: left - 1, at });
    return 0;
  }

  #left(key: string, at: number): number {
    const { perSecond, burst } = this.#options;
    const bucket = this.#buckets.peek(key);
    if (!bucket) {
      return burst;
    }
    // If the clock was set back, add no tokens and count from the new time.
    bucket.at = Math.min(bucket.at, at);
    return Math.min(burst, bucket.left + ((at - bucket.at) / 1000) * perSecond);
  }
}
