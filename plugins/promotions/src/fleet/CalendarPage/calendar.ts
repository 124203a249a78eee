import {
  CalendarDay,
  CalendarRule,
} from '@promotions/backstage-plugin-promotions-common';
import { CLOCK, DAY } from '../../model/time';

// Dates such as `2026-12-24` have no time zone, so date arithmetic uses UTC.
function addDays(date: string, days: number): string {
  return new Date(Date.parse(date) + days * DAY).toISOString().slice(0, 10);
}

export function isDate(text: string): boolean {
  return (
    /^2\d{3}-\d\d-\d\d$/.test(text) &&
    !Number.isNaN(Date.parse(text)) &&
    addDays(text, 0) === text
  );
}

export function monthOf(date: string): string {
  return date.slice(0, 7);
}

/** Adds months, clamping to the last day of the month. */
export function addMonths(date: string, months: number): string {
  const [year, month, day] = date.split('-').map(Number);
  const same = Date.UTC(year, month - 1 + months, day);
  const last = Date.UTC(year, month + months, 0);
  return new Date(Math.min(same, last)).toISOString().slice(0, 10);
}

function mondayOf(date: string): string {
  return addDays(date, -((new Date(date).getUTCDay() + 6) % 7));
}

/** Returns the full weeks, starting on Monday, that overlap the month. */
export function weeksOf(month: string): string[][] {
  const first = mondayOf(`${month}-01`);
  return Array.from({ length: 6 }, (_, week) =>
    [0, 1, 2, 3, 4, 5, 6].map(day => addDays(first, week * 7 + day)),
  ).filter(([monday]) => monthOf(monday) <= month);
}

/** Returns the date that a key moves to in the grid. */
export function dateAfterKey(date: string, key: string): string | undefined {
  return {
    ArrowLeft: addDays(date, -1),
    ArrowRight: addDays(date, 1),
    ArrowUp: addDays(date, -7),
    ArrowDown: addDays(date, 7),
    Home: mondayOf(date),
    End: addDays(mondayOf(date), 6),
    PageUp: addMonths(date, -1),
    PageDown: addMonths(date, 1),
  }[key];
}

/** The effect of a rule on one day. */
export interface DayRule {
  rule: CalendarRule;
  state: CalendarRule['kind'] | 'unknown';
  /** `from` or `to` is omitted if the span reaches that end of the day. */
  times: Array<{ from?: string; to?: string }>;
  /** Whether its spans are truncated. */
  isCut: boolean;
}

/**
 * Returns the rules that affect a day. A window that does not open on a day is
 * closed all day.
 */
export function rulesOn(
  day: Pick<CalendarDay, 'from' | 'to'>,
  rules: CalendarRule[],
): DayRule[] {
  return rules.flatMap<DayRule>(rule => {
    const isCut = rule.cutAt !== undefined && rule.cutAt < day.to;
    const times = rule.spans
      .filter(({ from, to }) => from < day.to && day.from < to)
      .map(({ from, to }) => ({
        from: from > day.from ? from : undefined,
        to: to < day.to ? to : undefined,
      }));
    if (times.length > 0) {
      return { rule, state: rule.kind, times, isCut };
    }
    if (isCut) {
      return { rule, state: 'unknown', times, isCut };
    }
    return rule.kind === 'open'
      ? { rule, state: 'closed', times: [{}], isCut }
      : [];
  });
}

const DATE_FORMATS = {
  month: { month: 'long', year: 'numeric' },
  day: { dateStyle: 'full' },
  weekday: { weekday: 'short' },
} as const;

export function dateName(
  date: string,
  as: keyof typeof DATE_FORMATS,
  language: string,
): string {
  return new Date(date).toLocaleDateString(language, {
    ...DATE_FORMATS[as],
    timeZone: 'UTC',
  });
}

/**
 * Returns a time formatter. Includes the time zone on DST transition days, when
 * a time can occur twice.
 */
export function timeFormatter(
  day: Pick<CalendarDay, 'from' | 'to'>,
  timeZone: string,
  language: string,
): (at: string) => string {
  const isRegularDay = Date.parse(day.to) - Date.parse(day.from) === DAY;
  const { format } = new Intl.DateTimeFormat(language, {
    ...CLOCK,
    timeZone,
    timeZoneName: isRegularDay ? undefined : 'short',
  });
  return at => format(new Date(at));
}
