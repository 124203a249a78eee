import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MS = 180_000;
const POLL_INTERVAL_MS = 2000;

/** Repeats an assertion until it passes. Polls slowly, because many tests wait at once. */
export async function waitFor<T>(assertion: () => Promise<T>): Promise<T> {
  const deadline = Date.now() + TIMEOUT_MS;
  while (Date.now() < deadline) {
    try {
      return await assertion();
    } catch {
      await sleep(POLL_INTERVAL_MS);
    }
  }
  return await assertion();
}

/** Repeats an assertion for a period, to show that something does not happen. */
export async function expectFor(
  seconds: number,
  assertion: () => Promise<unknown>,
): Promise<void> {
  const end = Date.now() + seconds * 1000;
  do {
    await sleep(POLL_INTERVAL_MS);
    await assertion();
  } while (Date.now() < end);
}
