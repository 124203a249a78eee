import {
  MAX_TIMER_MS,
  abortable,
} from '@promotions/backstage-plugin-promotions-node/internal';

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
