const RealDate = Date;

/**
 * A clock that runs at normal speed from a time in the past, and skips the
 * periods in which all concurrent stories wait.
 */
export class SimulatedClock {
  #offset = 0;
  #running = 0;
  #waiting: Array<{ at: number; wake: () => void }> = [];

  constructor(start: Date) {
    this.#offset = start.getTime() - RealDate.now();
  }

  readonly now = () => RealDate.now() + this.#offset;

  /** Makes `Date` follow this clock in the whole process. Timers are unaffected. */
  install(): void {
    globalThis.Date = new Proxy(RealDate, {
      construct: (target, args) =>
        Reflect.construct(target, args.length ? args : [this.now()]),
      get: (target, key) =>
        key === 'now' ? this.now : Reflect.get(target, key),
    });
  }

  async run(stories: Array<() => Promise<void>>): Promise<void> {
    this.#running = stories.length;
    await Promise.all(stories.map(story => story().then(() => this.#park())));
  }

  /** Suspends the calling story until that time. */
  until(at: Date): Promise<void> {
    return new Promise(wake => {
      this.#waiting.push({ at: at.getTime(), wake });
      this.#park();
    });
  }

  /**
   * Advances the clock while other stories run, so it must be shorter than a
   * lease. The clock never passes the real time.
   */
  skip(ms: number): void {
    this.#offset = Math.min(0, this.#offset + Math.max(0, ms));
  }

  #park(): void {
    if (--this.#running > 0 || this.#waiting.length === 0) {
      return;
    }
    const next = Math.min(...this.#waiting.map(({ at }) => at));
    this.skip(next - this.now());
    const due = this.#waiting.filter(({ at }) => at === next);
    this.#waiting = this.#waiting.filter(({ at }) => at > next);
    this.#running = due.length;
    due.forEach(({ wake }) => wake());
  }
}
