import pLimit, { Limit } from 'p-limit';
import { Gathering } from './Gathering';

/** What is asked within this is taken together. */
const SOON_MS = 500;
const MOST_TOGETHER = 500;
/** Of what is asked, as far as it counts for how long that takes. */
const NEWEST = 0.1;

/** Lets so much outside be asked at a time, and knows how long that takes. */
export class Turns {
  readonly #limit: Limit;
  #takesMs = SOON_MS;

  constructor(
    private readonly concurrency: number,
    private readonly gathering: Gathering,
  ) {
    this.#limit = pLimit(concurrency);
  }

  /** Asks when it is its turn. */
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

  /** How much may wait for its turn that is asked within a moment. */
  get soon(): number {
    return Math.min(
      MOST_TOGETHER,
      Math.floor((this.concurrency * SOON_MS) / Math.max(1, this.#takesMs)),
    );
  }
}
