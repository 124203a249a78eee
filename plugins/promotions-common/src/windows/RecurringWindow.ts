import { CronExpression } from 'cron-parser';
import { IANAZone } from 'luxon';
import { DAY, instantOf, MINUTE, readTimeZone } from './clock';
import { CompiledWindow, WindowState } from './CompiledWindow';
import { CronFields, parseCron, parseExpression } from './cron';

const SECOND = 1000;

/** A day on which the window opens. */
interface OpeningDay {
  /** From the first opening of this day to the first one of the next such day. */
  from: number;
  to: number;
  /** The midnight of that one. */
  next: number;
  /** Ascending; those that touch are one. */
  openings: Array<{ from: number; to: number }>;
  /** Place of the one that was looked at last: the next is mostly beside it. */
  reached: number;
}

/**
 * A window that opens by a schedule.
 *
 * The library says on which days. It is asked in UTC, and the clock of the
 * zone comes in afterwards: where clocks change, the library leaves out starts,
 * repeats them or moves them elsewhere than is promised.
 */
export class RecurringWindow implements CompiledWindow {
  readonly neverOpens: boolean;
  readonly edges = [];
  readonly #zone: IANAZone;
  readonly #duration: number;
  readonly #days: CronExpression | undefined;
  /** Milliseconds from midnight to each start of a day, ascending. */
  readonly #times: readonly number[];
  #latest: OpeningDay | undefined;

  /** @throws InputError where schedule or time zone cannot be read */
  constructor(window: {
    schedule: string;
    duration: number;
    timeZone: string;
  }) {
    const fields = parseCron(window.schedule);
    this.#zone = readTimeZone(window.timeZone);
    this.#duration = window.duration;
    this.#days = daysOf(fields);
    this.#times = fields.hours.flatMap(hour =>
      fields.minutes.map(minute => (hour * 60 + minute) * MINUTE),
    );
    this.neverOpens = this.#days === undefined || !(window.duration > 0);
  }

  stateAt(instant: number): WindowState {
    if (this.neverOpens || !this.#days) {
      return { open: false, until: Infinity };
    }
    const day = this.#dayOf(this.#days, instant);
    const { openings } = day;
    if (instant < openings[day.reached].from) {
      day.reached = 0;
    }
    while (
      day.reached < openings.length - 1 &&
      openings[day.reached].to <= instant
    ) {
      day.reached++;
    }
    const { from, to } = openings[day.reached];
    if (instant < from) {
      return { open: false, until: from };
    }
    return instant < to
      ? { open: true, until: to }
      : { open: false, until: day.to };
  }

  /** The last day that has begun to open the window until an instant. */
  #dayOf(days: CronExpression, instant: number): OpeningDay {
    let day = this.#latest;
    if (day && day.to <= instant) {
      // Who looks ahead asks about one day after the other.
      day = this.#openingDay(days, day.next);
    }
    if (!day || instant < day.from || day.to <= instant) {
      // No clock shows a later time than that.
      let midnight = dayBefore(days, (Math.floor(instant / DAY) + 2) * DAY);
      while (this.#firstOf(midnight) > instant) {
        midnight = dayBefore(days, midnight);
      }
      day = this.#openingDay(days, midnight);
    }
    this.#latest = day;
    return day;
  }

  #openingDay(days: CronExpression, midnight: number): OpeningDay {
    const next = dayAfter(days, midnight);
    return {
      from: this.#firstOf(midnight),
      to: this.#firstOf(next),
      next,
      openings: this.#openingsOf(midnight),
      reached: 0,
    };
  }

  #firstOf(midnight: number): number {
    return instantOf(this.#zone, midnight + this.#times[0]);
  }

  #openingsOf(midnight: number): OpeningDay['openings'] {
    const begin = instantOf(this.#zone, midnight);
    const isEven = instantOf(this.#zone, midnight + DAY) - begin === DAY;
    const openings: OpeningDay['openings'] = [];
    for (const time of this.#times) {
      const from = isEven
        ? begin + time
        : instantOf(this.#zone, midnight + time);
      const last = openings[openings.length - 1];
      if (last && from <= last.to) {
        last.to = from + this.#duration;
      } else {
        openings.push({ from, to: from + this.#duration });
      }
    }
    return openings;
  }
}

/**
 * The first matching midnight after the given one. The library steps through a
 * day by seconds, minutes and hours, so the search starts at the end of the day.
 */
function dayAfter(days: CronExpression, midnight: number): number {
  days.reset(new Date(midnight + DAY - SECOND));
  return days.next().getTime();
}

/** The last matching midnight before the given one. */
function dayBefore(days: CronExpression, midnight: number): number {
  days.reset(new Date(midnight - DAY + SECOND));
  return days.prev().getTime();
}

/** The midnights of the days on which it fires; undefined: no year has one. */
function daysOf(fields: CronFields): CronExpression | undefined {
  const { anyDayOfMonth, daysOfMonth, months, anyDayOfWeek, daysOfWeek } =
    fields;
  const days = [
    '0 0',
    anyDayOfMonth ? '*' : daysOfMonth,
    months,
    anyDayOfWeek ? '*' : daysOfWeek,
  ].join(' ');
  try {
    return parseExpression(days);
  } catch {
    // It refuses days such as the 30th of February.
    return undefined;
  }
}
