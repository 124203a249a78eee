import { abortable } from './abortable';

/** Maximum timer delay. Node.js replaces longer delays with 1 ms. */
export const LONGEST_TIMER = 2 ** 31 - 1;

/**
 * Aborts the work's signal on timeout or when `stopped` is aborted, and rejects
 * even if the work ignores it.
 *
 * @throws Error with `timeoutMessage`, or the reason of `stopped`
 */
export async function inTime<T>(
  ms: number,
  timeoutMessage: string,
  work: (signal: AbortSignal) => Promise<T>,
  stopped?: AbortSignal,
): Promise<T> {
  stopped?.throwIfAborted();
  const over = new AbortController();
  const signal = stopped
    ? AbortSignal.any([stopped, over.signal])
    : over.signal;
  const timer = setTimeout(
    () => over.abort(new Error(timeoutMessage)),
    Math.min(ms, LONGEST_TIMER),
  );
  try {
    return await abortable(Promise.resolve(work(signal)), signal);
  } finally {
    clearTimeout(timer);
  }
}

/** {@link withTimeoutMessage} with a default message. */
export function within<T>(
  ms: number,
  work: (signal: AbortSignal) => Promise<T>,
  stopped?: AbortSignal,
): Promise<T> {
  return inTime(ms, `No response within ${ms / 1000} s.`, work, stopped);
}

/**
 * Returns the result, or undefined on timeout. The work continues either way.
 */
export async function ifInTime<T>(
  ms: number,
  work: Promise<T>,
): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<undefined>(resolve => {
    timer = setTimeout(() => resolve(undefined), ms);
  });
  try {
    return await Promise.race([work, timeout]);
  } finally {
    clearTimeout(timer);
  }
}
