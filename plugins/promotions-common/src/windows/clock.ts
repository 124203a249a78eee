import { InputError } from '@backstage/errors';
import { IANAZone } from 'luxon';
import { charge, oncePerBudget } from '../support/budget';

export const MINUTE = 60_000;
export const DAY = 24 * 60 * MINUTE;
export const WEEK = 7 * DAY;

/**
 * A time zone by its IANA name.
 *
 * @throws InputError where there is no such zone
 */
export function readTimeZone(name: string): IANAZone {
  const zone = oncePerBudget(readTimeZone, name, () => {
    charge(400, 'windows');
    return IANAZone.create(name);
  });
  if (!zone.isValid) {
    throw new InputError(
      `There is no time zone '${name}'. Use a name of the IANA database, such as Europe/Berlin or UTC.`,
    );
  }
  return zone;
}

/** The offsets of a week. They are equal unless the clock is changed in it. */
interface Week {
  before: number;
  after: number;
  changeAt?: number;
}

const MAX_CACHED_WEEKS = 2000;
const weeksByZone = new WeakMap<IANAZone, Map<number, Week>>();

/** Milliseconds that the clock of the zone is ahead of UTC at an instant. */
export function offsetAt(zone: IANAZone, instant: number): number {
  const { before, after, changeAt } = weekAt(zone, instant);
  return changeAt !== undefined && instant >= changeAt ? after : before;
}

/** The first change of the clock after `from`, or `to` if there is none before. */
export function nextClockChange(
  zone: IANAZone,
  from: number,
  to: number,
): number {
  for (let at = from; at < to + WEEK; at += WEEK) {
    const { changeAt } = weekAt(zone, at);
    if (changeAt !== undefined && changeAt > from) {
      return Math.min(changeAt, to);
    }
  }
  return to;
}

function weekAt(zone: IANAZone, instant: number): Week {
  let weeks = weeksByZone.get(zone);
  if (!weeks || weeks.size > MAX_CACHED_WEEKS) {
    weeks = new Map();
    weeksByZone.set(zone, weeks);
  }
  const start = Math.floor(instant / WEEK) * WEEK;
  let week = weeks.get(start);
  if (!week) {
    const before = weeks.get(start - WEEK)?.after ?? lookUp(zone, start);
    const after = lookUp(zone, start + WEEK);
    week = { before, after };
    if (before !== after) {
      week.changeAt = findChange(zone, start, before);
    }
    weeks.set(start, week);
  }
  return week;
}

/** Bisects the week for the first instant with another offset. */
function findChange(zone: IANAZone, start: number, offset: number): number {
  let [from, to] = [start, start + WEEK];
  while (to - from > 1) {
    const middle = Math.floor((from + to) / 2);
    if (lookUp(zone, middle) === offset) {
      from = middle;
    } else {
      to = middle;
    }
  }
  return to;
}

/** Takes long. */
function lookUp(zone: IANAZone, instant: number): number {
  return Math.round(zone.offset(instant) * MINUTE);
}

/**
 * The first instant at which the clock of the zone shows a time, or a later
 * one: a time that comes twice is meant the first time, and one that the clock
 * leaves out is moved to the end of the gap.
 *
 * @param shown - What the clock shows, as if it were in UTC.
 */
export function instantOf(zone: IANAZone, shown: number): number {
  // No clock is a day from UTC, so this is earlier.
  const before = offsetAt(zone, shown - DAY);
  const unchanged = shown - before;
  const after = offsetAt(zone, unchanged);
  const changed = shown - after;
  if (after === before || offsetAt(zone, changed) === after) {
    return changed;
  }
  // Left out: the clock is put forward between the two.
  return nextClockChange(zone, changed, unchanged);
}
