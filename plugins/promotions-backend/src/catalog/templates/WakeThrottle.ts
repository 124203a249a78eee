/** Number of pipelines that are due immediately. */
const BURST_SIZE = 100;
/**
 * The rest wait this long to leave the CPU to the wave, then follow at 50 per
 * second.
 */
const HEAD_START_MS = 60_000;
const INTERVAL_MS = 20;

/**
 * Spreads out the evaluation of a wave's pipelines. All at once, they would
 * fill the queue ahead of user requests and slow the wave down.
 */
export class WakeThrottle {
  #reserved = 0;
  #startedAt?: number;

  /**
   * Returns when the given number of additional pipelines are due, or undefined
   * for now.
   */
  reserve(pipelines: number, now: Date): Date | undefined {
    this.#startedAt ??= now.getTime();
    this.#reserved += pipelines;
    const waiting = this.#reserved - BURST_SIZE;
    const dueAt = new Date(
      this.#startedAt + HEAD_START_MS + waiting * INTERVAL_MS,
    );
    return waiting > 0 && dueAt > now ? dueAt : undefined;
  }
}
