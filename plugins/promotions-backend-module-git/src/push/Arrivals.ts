import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * How long a clone is expected to push. One that takes longer is waiting for something
 * else, so other pushes stop waiting for it.
 */
const MAX_AGE_MS = 5_000;
const MAX_WAIT_MS = 1_000;
const POLL_INTERVAL_MS = 10;

/**
 * Tracks the clones that will probably be pushed soon, so that a push can wait
 * for them and carry their commits too.
 */
export class Arrivals {
  /** Repository URLs, by the idempotency key of the clone step. */
  readonly #expected = new Cache<string>({ ttlMs: MAX_AGE_MS });
  /** Duration of the last push, by repository URL. */
  readonly #pushMs = new Cache<number>();

  expect(clone: string, url: string): void {
    this.#expected.set(clone, url);
  }

  arrived(clone: string): void {
    this.#expected.delete(clone);
  }

  /**
   * Runs a push once the expected clones have arrived. Waits no longer than the
   * last push took, which is what waiting can save.
   */
  async after<T>(url: string, push: () => Promise<T>): Promise<T> {
    const deadline = performance.now() + (this.#pushMs.get(url) ?? 0);
    while (
      performance.now() < deadline &&
      [...this.#expected.values()].includes(url)
    ) {
      await sleep(POLL_INTERVAL_MS);
    }
    const start = performance.now();
    const result = await push();
    this.#pushMs.set(url, Math.min(performance.now() - start, MAX_WAIT_MS));
    return result;
  }
}
