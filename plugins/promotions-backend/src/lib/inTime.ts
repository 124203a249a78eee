import { abortable } from './abortable';

/** Milliseconds; of longer ones, Node's timers make one. */
export const LONGEST_TIMER = 2 ** 31 - 1;

/**
 * Tells the work when its time is over or it is `stopped`, and waits no longer
 * for work that does not listen.
 *
 * @throws Error with the sentence `late`, or the reason of `stopped`
 */
export async function inTime<T>(
  ms: number,
  late: string,
  work: (signal: AbortSignal) => Promise<T>,
  stopped?: AbortSignal,
): Promise<T> {
  stopped?.throwIfAborted();
  const over = new AbortController();
  const signal = stopped
    ? AbortSignal.any([stopped, over.signal])
    : over.signal;
  const timer = setTimeout(
    () => over.abort(new Error(late)),
    Math.min(ms, LONGEST_TIMER),
  );
  try {
    return await abortable(Promise.resolve(work(signal)), signal);
  } finally {
    clearTimeout(timer);
  }
}

/** {@link inTime}, for those who have no sentence of their own. */
export function within<T>(
  ms: number,
  work: (signal: AbortSignal) => Promise<T>,
  stopped?: AbortSignal,
): Promise<T> {
  return inTime(
    ms,
    `There was no answer within ${ms / 1000} s.`,
    work,
    stopped,
  );
}

/** The result, if there is one in time. The work goes on either way. */
export async function ifInTime<T>(
  ms: number,
  work: Promise<T>,
): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<undefined>(resolve => {
    timer = setTimeout(() => resolve(undefined), ms);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}
