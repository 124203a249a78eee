/** So many are due at once. */
const AT_ONCE = 100;
/** The others leave the processor to the wave first, and then come 50 a second. */
const HEAD_START_MS = 60_000;
const EACH_MS = 20;

/**
 * Spreads the engine's looks at the pipelines of one wave. All at once, they
 * would fill its queue ahead of what people wait for, and slow the wave down.
 */
export class WakePace {
  #booked = 0;
  #begun?: number;

  /** When so many more have their turn; undefined: now. */
  book(pipelines: number, now: Date): Date | undefined {
    this.#begun ??= now.getTime();
    this.#booked += pipelines;
    const waiting = this.#booked - AT_ONCE;
    const turn = new Date(this.#begun + HEAD_START_MS + waiting * EACH_MS);
    return waiting > 0 && turn > now ? turn : undefined;
  }
}
