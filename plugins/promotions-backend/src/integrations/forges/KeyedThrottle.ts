/** Work for further keys is dropped; polling catches up on it. */
const MAX_KEYS = 10_000;

/**
 * Throttles work per key. The first call runs immediately; calls during the
 * following cooldown are coalesced into one run at its end.
 */
export class KeyedThrottle {
  readonly #next = new Map<string, (() => Promise<void>) | undefined>();
  #stopped = false;

  constructor(
    private readonly cooldownMs: number,
    private readonly onError: (error: Error) => void,
  ) {}

  async run(key: string, work: () => Promise<void>): Promise<void> {
    if (this.#next.has(key)) {
      this.#next.set(key, work);
    } else if (!this.#stopped && this.#next.size < MAX_KEYS) {
      this.#next.set(key, undefined);
      await work().catch(this.onError);
      setTimeout(() => {
        const next = this.#next.get(key);
        this.#next.delete(key);
        if (next) {
          void this.run(key, next);
        }
      }, this.cooldownMs).unref();
    }
  }

  stop() {
    this.#stopped = true;
  }
}
