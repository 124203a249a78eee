import timers from 'node:timers/promises';

// Bound at load time, so that polling continues under fake timers.
const sleep = timers.setTimeout;
const { now } = Date;

const MAX_PAUSE_MS = 400;

/**
 * Polls until the result is truthy, and returns it. The pauses grow with the wait and
 * with the duration of a poll, because polling takes CPU from the work that it waits for.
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
    const polledAt = now();
    const result = await poll();
    if (result) {
      return result;
    }
    const pauseMs = 10 + (now() - start) / 10 + 2 * (now() - polledAt);
    await sleep(Math.min(MAX_PAUSE_MS, pauseMs));
  }
  throw timedOut;
}
