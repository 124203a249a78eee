import { setTimeout as sleep } from 'node:timers/promises';

/** Generous, because the app is built at the same time. */
const TIMEOUT_MS = 180_000;
const POLL_MS = 200;

/**
 * Checks until the result is truthy, and returns it.
 *
 * @param changed - resolves when the next check is worthwhile
 */
export async function until<T>(
  description: string,
  check: () => Promise<T | undefined | false>,
  changed: () => Promise<unknown> = () => sleep(POLL_MS),
): Promise<T> {
  const end = performance.now() + TIMEOUT_MS;
  while (performance.now() < end) {
    // Before the check, so that no change is missed.
    const next = changed();
    const result = await check();
    if (result) {
      return result;
    }
    await next;
  }
  throw new Error(`Timed out waiting for ${description}.`);
}
