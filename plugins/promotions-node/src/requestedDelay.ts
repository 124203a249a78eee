const MIN_DELAY_MS = 1_000;
const MAX_DELAY_MS = 60 * 60 * 1000;
/** Used if the forge does not specify a delay. */
const DEFAULT_DELAY_MS = 60_000;
/**
 * Distinguishes a Unix time from a number of seconds in a reset header. This
 * value is September 2001 as a time, and 31 years as a duration.
 */
const MIN_UNIX_TIME = 1_000_000_000;

/** Returns the milliseconds that a rate-limited response asks the client to wait. */
export function readRequestedDelay(
  headers: Record<string, string>,
  now: Date,
): number {
  const wait = waitOf(headers, now) ?? DEFAULT_DELAY_MS;
  return Math.min(MAX_DELAY_MS, Math.max(MIN_DELAY_MS, wait));
}

function waitOf(
  headers: Record<string, string>,
  now: Date,
): number | undefined {
  const after = headers['retry-after'];
  if (after !== undefined) {
    const wait = /^\d+$/.test(after.trim())
      ? Number(after) * 1000
      : Date.parse(after) - now.getTime();
    return Number.isNaN(wait) ? DEFAULT_DELAY_MS : wait;
  }
  const limit = (name: string) =>
    headers[`x-ratelimit-${name}`] ?? headers[`ratelimit-${name}`];
  const reset = Number.parseFloat(limit('reset'));
  // Bitbucket Cloud sends the seconds until the reset, and can reject a request
  // while `remaining` is above 0.
  if (reset < MIN_UNIX_TIME) {
    return reset * 1000;
  }
  // GitHub and GitLab send a Unix time. If requests remain, another limit was
  // hit. If the time has passed, the clocks differ.
  const wait = reset * 1000 - now.getTime();
  return limit('remaining') === '0' && wait > 0 ? wait : undefined;
}
