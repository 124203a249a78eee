import { abortable } from '../support/abortable';
import { LONGEST_TIMER } from './Ticker';

/**
 * Tells a source when its time is over, and waits no longer for one that does
 * not listen.
 *
 * @throws Error with the sentence `late`
 */
export async function inTime<T>(
  ms: number,
  late: string,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const over = new AbortController();
  const timer = setTimeout(
    () => over.abort(new Error(late)),
    Math.min(ms, LONGEST_TIMER),
  );
  try {
    return await abortable(Promise.resolve(work(over.signal)), over.signal);
  } finally {
    clearTimeout(timer);
  }
}
