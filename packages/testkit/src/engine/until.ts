import timers from 'node:timers/promises';

// Bound at load time, so that polling continues under fake timers.
const sleep = timers.setTimeout;
const POLL_INTERVAL_MS = 10;
const MAX_POLLS = 5_000;

/** Polls until the result is truthy, and returns it. */
export async function until<T>(
  poll: () => Promise<T | undefined | false> | T | undefined | false,
): Promise<T> {
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    const result = await poll();
    if (result) {
      return result;
    }
    await sleep(POLL_INTERVAL_MS);
  }
  throw new Error(`Timed out waiting for ${poll}`);
}
