import { abortable } from './abortable';

/** Maximum timer delay. Node.js replaces longer delays with 1 ms. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/**
 * Aborts the work's signal on timeout or when `stopped` is aborted, and rejects
 * even if the work ignores it.
 *
 * @throws Error with `timeoutMessage`, or the reason of `stopped`
 */
export async function withTimeoutMessage<T>(
  ms: number,
  timeoutMessage: string,
  work: (signal: AbortSignal) => Promise<T>,
  stopped?: AbortSignal,
): Promise<T> {
  stopped?.throwIfAborted();
  const controller = new AbortController();
  const signal = stopped
    ? AbortSignal.any([stopped, controller.signal])
    : controller.signal;
  const timer = setTimeout(
    () => controller.abort(new Error(timeoutMessage)),
    Math.min(ms, MAX_TIMER_MS),
  );
  try {
    return await abortable(Promise.resolve(work(signal)), signal);
  } finally {
    clearTimeout(timer);
  }
}

/** {@link withTimeoutMessage} with a default message. */
export function withTimeout<T>(
  ms: number,
  work: (signal: AbortSignal) => Promise<T>,
  stopped?: AbortSignal,
): Promise<T> {
  return withTimeoutMessage(
    ms,
    `No response within ${ms / 1000} s.`,
    work,
    stopped,
  );
}

/**
 * Returns the result, or undefined on timeout. The work continues either way.
 */
export async function resultWithin<T>(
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
