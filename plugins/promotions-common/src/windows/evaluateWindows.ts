import { LRUCache } from 'lru-cache';
import { TimeWindow } from '../model';
import { DAY } from './clock';
import { compileWindow } from './compile';
import { findNextChange } from './findNextChange';
import { chargeSearch } from './searchCost';

/** The combined state of time windows at one instant. */
export interface WindowsState {
  /**
   * True if no deny window is open, and an allow window is open or there are
   * none.
   */
  readonly open: boolean;
  /**
   * When `open` changes next, in epoch milliseconds. Null if it does not change
   * within the look-ahead period.
   */
  readonly nextChangeAt: number | null;
}

/**
 * The look-ahead: one year, plus one month so that a result of "no change within a year" can be
 * cached for that month.
 */
const MONTHS = 13;
const LOOK_AHEAD = MONTHS * 31 * DAY;

/** A cached result that is valid for a time span. */
interface CachedState {
  from: number;
  to: number;
  state: WindowsState;
}

/**
 * Size of the cache, which is keyed by content because many stages share
 * windows.
 */
const CACHE_SIZE = 1000;
const MAX_STATES_PER_KEY = 16;
const cache = new LRUCache<string, CachedState[]>({ max: CACHE_SIZE });

/**
 * Evaluates whether the windows allow a promotion, and when that changes.
 *
 * - The start of a window is inclusive and its end is exclusive. Adjacent and
 *   overlapping windows are merged.
 * - A `schedule` uses local time, but `duration` is elapsed time. If the clocks
 *   change while a window is open, it closes an hour later or earlier in local
 *   time.
 * - A start at a skipped local time moves to the end of the gap. A repeated
 *   local time starts the window only once.
 * - A window without `from` or `to` is unbounded on that side. One that ends
 *   before it starts never opens.
 *
 * The search looks ahead one year from now, or from the latest `from` or `to`
 * if that is later. Changes after that may not be found.
 *
 * @param options - `now` is in epoch milliseconds.
 * @throws InputError if a schedule, time zone or timestamp is invalid
 */
export function evaluateWindows(options: {
  allow: readonly TimeWindow[];
  deny: readonly TimeWindow[];
  now: number;
}): WindowsState {
  const { allow, deny, now } = options;
  const key = JSON.stringify([allow, deny]);
  chargeSearch(1 + key.length / 50);
  const states = cache.get(key) ?? [];
  const cached = states.find(({ from, to }) => from <= now && now < to);
  if (cached) {
    return cached.state;
  }
  const windows = {
    allow: allow.map(compileWindow),
    deny: deny.map(compileWindow),
  };
  const { open, until, then } = findNextChange(windows, now, LOOK_AHEAD);
  const changes = then === 'changes';
  const state = { open, nextChangeAt: changes ? until : null };
  const to = changes ? until : now + (until - now) / MONTHS;
  cache.set(
    key,
    [{ from: now, to, state }, ...states].slice(0, MAX_STATES_PER_KEY),
  );
  return state;
}
