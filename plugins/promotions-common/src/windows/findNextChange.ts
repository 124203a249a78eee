import { DAY, nextClockChange, WEEK } from './clock';
import { CompiledWindow, WindowState } from './CompiledWindow';
import { endOfMonths } from './days';
import { chargeSearch, MAX_SEARCH_COST, ratesOf } from './searchCost';

/** Units of work to look up the offsets of one zone in one week. */
const WEEK_COST = 8;

/** The compiled windows of a gate or freeze. */
export interface CompiledWindows {
  allow: readonly CompiledWindow[];
  deny: readonly CompiledWindow[];
}

export interface SearchResult {
  /** Whether the windows allow promotions. */
  open: boolean;
  /** `open` is unchanged until this time, in epoch milliseconds. */
  until: number;
  /**
   * Reason that the search ended: `open` changes, it stays the same for the
   * whole look-ahead, or the search reached its cost limit.
   */
  then: 'changes' | 'stays' | 'unknown';
}

/**
 * Steps through the instants at which a window opens or closes, until their
 * combined state changes. After a whole period (a day or a week) without a
 * change, skips ahead for as long as that period repeats.
 *
 * @param lookAhead - Milliseconds, measured from `now` or the latest fixed
 * start or end.
 */
export function findNextChange(
  windows: CompiledWindows,
  now: number,
  lookAhead: number,
): SearchResult {
  const all = [...windows.allow, ...windows.deny];
  const end = Math.max(now, ...all.flatMap(({ edges }) => edges)) + lookAhead;
  const rates = ratesOf(all);
  const zones = new Set(all.flatMap(({ schedule }) => schedule?.zone ?? []));
  const period = Math.max(DAY, ...all.map(item => item.schedule?.period ?? 0));
  const { open, until } = stateAt(windows, now);
  let cycle = startCycle(all, now, end + 1);
  let next = until;
  let cost = 0;
  for (let at = now; at <= end && next < Infinity;) {
    let units = rates.query;
    units += crosses(DAY, at, next) ? rates.day : 0;
    units += crosses(WEEK, at, next) ? zones.size * WEEK_COST : 0;
    at = next;
    const state = stateAt(windows, at);
    if (state.open !== open) {
      return { open, until: at, then: 'changes' };
    }
    next = state.until;
    if (next < Infinity && at >= cycle.from + period) {
      const repeats = repeatsUntil(all, cycle, MAX_SEARCH_COST - cost);
      units += rates.query + repeats.cost;
      next = Math.max(next, repeats.until);
      cycle = startCycle(all, next, end + 1);
    }
    cost += units;
    chargeSearch(units);
    if (cost > MAX_SEARCH_COST) {
      return { open, until: next, then: 'unknown' };
    }
  }
  return { open, until: next, then: 'stays' };
}

function crosses(unit: number, from: number, to: number): boolean {
  return Math.floor(to / unit) > Math.floor(from / unit);
}

/**
 * A span in which each window is constant or periodic, apart from clock
 * changes.
 */
interface Cycle {
  from: number;
  to: number;
}

function startCycle(
  windows: readonly CompiledWindow[],
  from: number,
  end: number,
): Cycle {
  const changes = windows.map(window => {
    const { until } = window.stateAt(from);
    const { period, months = [], duration = 0 } = window.schedule ?? {};
    // UTC offsets are less than a day.
    return period
      ? Math.max(
          until,
          endOfMonths(months, earliestStart(from, duration)) - DAY,
        )
      : until;
  });
  return { from, to: Math.min(end, ...changes) };
}

/** Returns the earliest start of a periodic window that can affect its state at the instant. */
function earliestStart(instant: number, duration: number): number {
  return instant - Math.min(duration, WEEK) - DAY;
}

/**
 * Returns how long the first period of the cycle repeats. A clock change ends
 * it.
 */
function repeatsUntil(
  windows: readonly CompiledWindow[],
  cycle: Cycle,
  maxCost: number,
): { until: number; cost: number } {
  const periodic = windows.flatMap(({ schedule }) =>
    schedule?.period && schedule.zone.name !== 'UTC' ? schedule : [],
  );
  const zones = new Set(periodic.map(({ zone }) => zone));
  const longest = Math.max(0, ...periodic.map(({ duration }) => duration));
  const from = earliestStart(cycle.from, longest);
  const rate = (zones.size * WEEK_COST) / WEEK;
  let until = Math.min(
    cycle.to,
    rate > 0 ? Math.ceil(from + maxCost / rate) : Infinity,
  );
  let cost = 0;
  for (const zone of zones) {
    until = nextClockChange(zone, from, until);
    cost += ((until - from) / WEEK) * WEEK_COST;
  }
  return { until, cost };
}

/**
 * Returns the combined state of the windows, and how long it is certain to
 * last.
 */
export function stateAt(
  { allow, deny }: CompiledWindows,
  instant: number,
): WindowState {
  const denied = anyOpen(deny, instant);
  if (denied.open || allow.length === 0) {
    return { open: !denied.open, until: denied.until };
  }
  const allowed = anyOpen(allow, instant);
  return allowed.open
    ? { open: true, until: Math.min(denied.until, allowed.until) }
    : allowed;
}

/**
 * Whether any window is open, until all open ones close or the first one opens.
 */
function anyOpen(
  windows: readonly CompiledWindow[],
  instant: number,
): WindowState {
  let open = false;
  let until = Infinity;
  for (const window of windows) {
    const state = window.stateAt(instant);
    if (state.open) {
      until = open ? Math.max(until, state.until) : state.until;
      open = true;
    } else if (!open) {
      until = Math.min(until, state.until);
    }
  }
  return { open, until };
}
