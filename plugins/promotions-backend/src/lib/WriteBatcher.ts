/** Maximum time that a write waits for other polls to finish. */
const MAX_DELAY_MS = 200;

/**
 * Batches writes while polls are in flight, and flushes when the last one
 * finishes.
 */
export class WriteBatcher {
  #inFlight = 0;
  #timer?: NodeJS.Timeout;
  #waiting: Array<() => void> = [];

  /** Runs work that may schedule a write. */
  async track<T>(work: () => Promise<T>): Promise<T> {
    this.#inFlight++;
    try {
      return await work();
    } finally {
      this.#inFlight--;
      if (this.#inFlight === 0 && this.#waiting.length > 0) {
        setImmediate(this.#flush);
      }
    }
  }

  /** The `batchScheduleFn` of a `DataLoader`. */
  readonly schedule = (flush: () => void) => {
    this.#waiting.push(flush);
    if (this.#inFlight === 0) {
      setImmediate(this.#flush);
    } else {
      this.#timer ??= setTimeout(this.#flush, MAX_DELAY_MS);
    }
  };

  readonly #flush = () => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#waiting.splice(0).forEach(flush => flush());
  };
}
