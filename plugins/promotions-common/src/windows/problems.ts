import { TimeWindow } from '../model';
import { DAY } from './clock';
import { compileWindow } from './compile';
import { parseCron } from './cron';
import { findNextChange } from './findNextChange';

/** Arbitrary starting point for windows without a fixed start or end. */
const ANY_INSTANT = Date.UTC(2020, 0, 1);

/** Long enough to cover every weekly schedule. */
const YEAR = 366 * DAY;

/**
 * Schedules with dates repeat less often, such as leap days or Christmas on a
 * weekend.
 */
const DATE_LOOK_AHEAD = 11 * YEAR;

/**
 * Returns the error message for an invalid schedule, or undefined. A schedule
 * that never fires is valid; see {@link neverOpens}.
 */
export function scheduleProblem(schedule: string): string | undefined {
  try {
    parseCron(schedule);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** Whether a schedule is a valid five-field cron expression. */
export function isValidSchedule(schedule: string): boolean {
  return scheduleProblem(schedule) === undefined;
}

/**
 * Whether a window never opens: it does not end after its start, or its
 * schedule names a date that does not exist.
 *
 * @throws InputError if a schedule, time zone or timestamp is invalid
 */
export function neverOpens(window: TimeWindow): boolean {
  return compileWindow(window).neverOpens;
}

/**
 * Whether the windows of a gate never allow a promotion: no allow window opens,
 * or a deny window always covers it.
 *
 * @throws InputError if a schedule, time zone or timestamp is invalid
 */
export function neverAllows(windows: {
  allow: readonly TimeWindow[];
  deny: readonly TimeWindow[];
}): boolean {
  const allow = windows.allow.map(compileWindow);
  const deny = windows.deny.map(compileWindow);
  const all = [...allow, ...deny];
  const edges = all.flatMap(window => window.edges);
  const hasDates = all.some(({ schedule }) => schedule?.hasDates);
  const lookAhead = hasDates ? DATE_LOOK_AHEAD : YEAR;
  const { open, then } = findNextChange(
    { allow, deny },
    Math.min(ANY_INSTANT, ...edges) - lookAhead,
    lookAhead,
  );
  return !open && then === 'stays';
}
