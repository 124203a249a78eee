import { LRUCache } from 'lru-cache';
import { TimeWindow } from '../model';
import { DAY } from './clock';
import { compileWindow } from './compile';
import { findNextChange } from './findNextChange';
import { chargeSearch } from './searchCost';

/**
 * What time windows say at one instant.
 *
 * @public
 */
export interface WindowsState {
  /** No deny window is open and, where any allow window is given, one is. */
  readonly open: boolean;
  /**
   * Milliseconds since 1970: when `open` changes next. Null: never, as far as
   * is looked ahead.
   */
  readonly nextChangeAt: number | null;
}

/** A year, and a month for which an answer is kept that finds no change. */
const MONTHS = 13;
const LOOK_AHEAD = MONTHS * 31 * DAY;

/** An answer for all instants of a span. */
interface Answer {
  from: number;
  to: number;
  state: WindowsState;
}

/**
 * By what the windows say: many stages have the same. More than these are
 * forgotten.
 */
const MAX_KEPT = 1000;
const MAX_ANSWERS = 16;
const kept = new LRUCache<string, Answer[]>({ max: MAX_KEPT });

/**
 * Whether one may go ahead by these windows, and when that changes.
 *
 * - A window is open from its start, the start included, to its end, which is
 *   not. Windows that touch or overlap are one.
 * - A `schedule` goes by the clock on the wall of the time zone, the
 *   `duration` by elapsed time: where a clock is put forward or back while the
 *   window is open, it shuts an hour later or earlier by that clock.
 * - A start that falls into a gap of the clock moves forward to the end of
 *   the gap. A time that comes twice starts the window the first time only.
 * - A window without `from` has been open since ever, one without `to` stays
 *   open. One that ends before it begins never opens.
 *
 * It looks ahead for a year, counted from the latest `from` or `to` if that is
 * later; of what would change only afterwards nothing may be known.
 *
 * @param options - `now` in milliseconds since 1970.
 * @throws InputError where a schedule, a time zone or an instant cannot be
 * read
 * @public
 */
export function evaluateWindows(options: {
  allow: readonly TimeWindow[];
  deny: readonly TimeWindow[];
  now: number;
}): WindowsState {
  const { allow, deny, now } = options;
  const key = JSON.stringify([allow, deny]);
  chargeSearch(1 + key.length / 50);
  const answers = kept.get(key) ?? [];
  const known = answers.find(({ from, to }) => from <= now && now < to);
  if (known) {
    return known.state;
  }
  const windows = {
    allow: allow.map(compileWindow),
    deny: deny.map(compileWindow),
  };
  const { open, until, then } = findNextChange(windows, now, LOOK_AHEAD);
  const changes = then === 'changes';
  const state = { open, nextChangeAt: changes ? until : null };
  const to = changes ? until : now + (until - now) / MONTHS;
  kept.set(key, [{ from: now, to, state }, ...answers].slice(0, MAX_ANSWERS));
  return state;
}
