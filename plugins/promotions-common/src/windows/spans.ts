import { TimeWindow } from '../model';
import { compileWindow } from './compile';
import { stateAt } from './findNextChange';

/** A time span in epoch milliseconds; `to` is exclusive. */
export interface Span {
  from: number;
  to: number;
}

/** Enough for a month of a window that opens every hour. */
const MAX_SPANS = 750;

/** Enough for a month of two windows that alternate every minute. */
const MAX_QUERIES = 100_000;

/**
 * Returns the spans within a range in which the windows are open, as
 * `evaluateWindows` defines it. If they change too often, the result stops at
 * `cutAt`.
 *
 * @throws InputError if a window is invalid
 */
export function openSpans(
  windows: { allow: readonly TimeWindow[]; deny: readonly TimeWindow[] },
  range: Span,
): { spans: Span[]; cutAt?: number } {
  const allow = windows.allow.map(compileWindow);
  const deny = windows.deny.map(compileWindow);
  const spans: Span[] = [];
  let queries = 0;
  for (let at = range.from; at < range.to;) {
    queries += allow.length + deny.length;
    if (spans.length >= MAX_SPANS || queries > MAX_QUERIES) {
      return { spans, cutAt: at };
    }
    const { open, until } = stateAt({ allow, deny }, at);
    const to = Math.min(until, range.to);
    const last = spans[spans.length - 1];
    if (open && last?.to === at) {
      last.to = to;
    } else if (open) {
      spans.push({ from: at, to });
    }
    at = to;
  }
  return { spans };
}
