/** Maximum time that a write waits for other polls to finish. */
const LONGEST_MS = 200;

/**
 * Batches writes while polls are in flight, and flushes when the last one
 * finishes.
 */
export class Gathering {
  #underWay = 0;
  #timer?: NodeJS.Timeout;
  #waiting: Array<() => void> = [];

  /** Runs work that may schedule a write. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    this.#underWay++;
    try {
      return await work();
    } finally {
      this.#underWay--;
      if (this.#underWay === 0 && this.#waiting.length > 0) {
        setImmediate(this.#write);
      }
    }
  }

  /** The `batchScheduleFn` of a `DataLoader`. */
  readonly schedule = (write: () => void) => {
    this.#waiting.push(write);
    if (this.#underWay === 0) {
      setImmediate(this.#write);
    } else {
      this.#timer ??= setTimeout(this.#write, LONGEST_MS);
    }
  };

  readonly #write = () => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#waiting.splice(0).forEach(write => write());
  };
}
