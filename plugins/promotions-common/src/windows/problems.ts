import { TimeWindow } from '../model';
import { DAY } from './clock';
import { compileWindow } from './compile';
import { parseCron } from './cron';
import { findNextChange } from './findNextChange';

/** Somewhere to begin with, where windows name no instant of their own. */
const ANY_INSTANT = Date.UTC(2020, 0, 1);

/** All that goes by the days of the week has happened within it. */
const YEAR = 366 * DAY;

/** With dates it takes longer: Christmas, but for weekends, or leap days. */
const LONG = 11 * YEAR;

/**
 * What is wrong with the schedule of a window, in a sentence; undefined when
 * it can be read. That it never fires is not wrong, see {@link neverOpens}.
 *
 * @public
 */
export function scheduleProblem(schedule: string): string | undefined {
  try {
    parseCron(schedule);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/**
 * Whether a schedule can be read: cron with five fields.
 *
 * @public
 */
export function isValidSchedule(schedule: string): boolean {
  return scheduleProblem(schedule) === undefined;
}

/**
 * Whether there is no instant at which the window is open: it ends when it
 * begins or before, or its schedule names a day that no year has.
 *
 * @throws InputError where a schedule, a time zone or an instant cannot be read
 * @public
 */
export function neverOpens(window: TimeWindow): boolean {
  return compileWindow(window).neverOpens;
}

/**
 * Whether the windows of a gate let nobody through, ever: no allow window
 * opens, or a deny window is always open while one is.
 *
 * @throws InputError where a schedule, a time zone or an instant cannot be read
 * @public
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
  const lookAhead = hasDates ? LONG : YEAR;
  const { open, then } = findNextChange(
    { allow, deny },
    Math.min(ANY_INSTANT, ...edges) - lookAhead,
    lookAhead,
  );
  return !open && then === 'stays';
}
