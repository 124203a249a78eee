import timers from 'node:timers/promises';

// Bound at load time, so that polling continues under fake timers.
const sleep = timers.setTimeout;
const { now } = Date;

/**
 * Polls until the result is truthy, and returns it. The pauses grow from 10 to 100 ms.
 *
 * @param timeoutMs - Defaults to less than the timeout of a test, so that the error is reported.
 */
export async function until<T>(
  poll: () => Promise<T | undefined | false> | T | undefined | false,
  timeoutMs = 50_000,
): Promise<T> {
  // One line, because summaries show only the first lines of an error.
  const condition = `${poll}`.replace(/\s+/g, ' ');
  const timedOut = new Error(`Timed out waiting for ${condition}`);
  const start = now();
  while (now() - start < timeoutMs) {
    const result = await poll();
    if (result) {
      return result;
    }
    await sleep(Math.min(100, 10 + (now() - start) / 10));
  }
  throw timedOut;
}
