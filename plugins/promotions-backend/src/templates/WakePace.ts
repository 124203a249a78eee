/** The engine is given 50 pipelines a second, after the first 100. */
const EACH_MS = 20;
const AT_ONCE = 100;

/**
 * Spreads the engine's looks at the pipelines of a wave. All at once, they would
 * fill its queue ahead of what people wait for, and slow the wave down.
 */
export class WakePace {
  #bookedUntil = 0;

  /** When so many more have their turn; undefined: now. */
  book(pipelines: number, now: Date): Date | undefined {
    this.#bookedUntil =
      Math.max(this.#bookedUntil, now.getTime()) + pipelines * EACH_MS;
    const turn = new Date(this.#bookedUntil - AT_ONCE * EACH_MS);
    return turn > now ? turn : undefined;
  }
}
