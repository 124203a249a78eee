/** Number of pipelines that are due immediately. */
const AT_ONCE = 100;
/**
 * The rest wait this long to leave the CPU to the wave, then follow at 50 per
 * second.
 */
const HEAD_START_MS = 60_000;
const EACH_MS = 20;

/**
 * Spreads out the evaluation of a wave's pipelines. All at once, they would
 * fill the queue ahead of user requests and slow the wave down.
 */
export class WakePace {
  #booked = 0;
  #begun?: number;

  /**
   * Returns when the given number of additional pipelines are due, or undefined
   * for now.
   */
  book(pipelines: number, now: Date): Date | undefined {
    this.#begun ??= now.getTime();
    this.#booked += pipelines;
    const waiting = this.#booked - AT_ONCE;
    const turn = new Date(this.#begun + HEAD_START_MS + waiting * EACH_MS);
    return waiting > 0 && turn > now ? turn : undefined;
  }
}
