import pTimeout from 'p-timeout';

/** Maximum timer delay. Node.js replaces longer delays with 1 ms. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** Rejects when the signal is aborted. The work itself continues. */
export function abortable<T>(
  work: Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  return pTimeout(work, { milliseconds: Infinity, signal });
}

/** Returns the result, or undefined on timeout. The work continues either way. */
export function resultWithin<T>(
  ms: number,
  work: Promise<T>,
): Promise<T | undefined> {
  return pTimeout(work, { milliseconds: Math.max(ms, 1), message: false });
}
