import { DAY, nextClockChange, WEEK } from './clock';
import { CompiledWindow, WindowState } from './CompiledWindow';
import { endOfMonths } from './days';
import { chargeSearch, MAX_SEARCH_COST, ratesOf } from './searchCost';

/** Units of work to look up the offsets of one zone in one week. */
const WEEK_COST = 8;

/** The windows of a gate, or of a freeze, made ready to be asked. */
export interface CompiledWindows {
  allow: readonly CompiledWindow[];
  deny: readonly CompiledWindow[];
}

/** What is found out from an instant on. */
export interface Finding {
  /** Whether the windows let anything in. */
  open: boolean;
  /** Until then `open` is the same. Milliseconds since 1970. */
  until: number;
  /**
   * How it goes on: `open` changes, or it stays the same as far as was asked
   * for, or the windows relieve each other too often to be followed so far.
   */
  then: 'changes' | 'stays' | 'unknown';
}

/**
 * Goes from one instant at which a window opens or shuts to the next, until
 * all of them together say something else than now. After a whole period (a day
 * or a week) without a change, it skips ahead for as long as that period repeats.
 *
 * @param lookAhead - Milliseconds, counted from the latest beginning or end
 * that a window has.
 */
export function findNextChange(
  windows: CompiledWindows,
  now: number,
  lookAhead: number,
): Finding {
  const all = [...windows.allow, ...windows.deny];
  const end = Math.max(now, ...all.flatMap(({ edges }) => edges)) + lookAhead;
  const rates = ratesOf(all);
  const zones = new Set(all.flatMap(({ schedule }) => schedule?.zone ?? []));
  const period = Math.max(DAY, ...all.map(one => one.schedule?.period ?? 0));
  const { open, until } = stateAt(windows, now);
  let cycle = startCycle(all, now, end + 1);
  let next = until;
  let cost = 0;
  for (let at = now; at <= end && next < Infinity; ) {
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

/** A span in which each window is constant or periodic, but for clock changes. */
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
    // No clock is a day from UTC.
    return period
      ? Math.max(
          until,
          endOfMonths(months, earliestStart(from, duration)) - DAY,
        )
      : until;
  });
  return { from, to: Math.min(end, ...changes) };
}

/** No earlier start of a periodic window affects its state at the instant. */
function earliestStart(instant: number, duration: number): number {
  return instant - Math.min(duration, WEEK) - DAY;
}

/** Until when the first period of the cycle repeats, which a clock change ends. */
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

/** What the windows say together, and until when that is sure. */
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
 * Whether any of the windows is open; until all that are open have shut, or
 * until the first opens.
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
