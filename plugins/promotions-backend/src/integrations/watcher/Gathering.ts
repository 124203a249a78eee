/** What has come of a look waits so long for that of others. */
const LONGEST_MS = 200;

/**
 * Gathers what is to be written, as long as there is more to come: what came of
 * the last look is written at once, with all that waits.
 */
export class Gathering {
  #underWay = 0;
  #timer?: NodeJS.Timeout;
  #waiting: Array<() => void> = [];

  /** Something may come of it. */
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

  /** For a `DataLoader`. */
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
