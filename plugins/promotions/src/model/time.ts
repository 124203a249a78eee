export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

const UNITS: Array<[Intl.RelativeTimeFormatUnit, number]> = [
  ['year', 365 * DAY],
  ['month', 30 * DAY],
  ['day', DAY],
  ['hour', HOUR],
  ['minute', MINUTE],
  ['second', SECOND],
];

/** Shorter distances are shown as `now`, to hide clock skew. */
const NOW_THRESHOLD = 5 * SECOND;

/**
 * Formats a relative time in its largest whole unit: `5 minutes ago`,
 * `1 day ago`, `now`. `narrow` abbreviates it. Prefer `durationText` for future
 * times, because this truncates the remainder.
 */
export function relativeTime(
  at: string,
  now: Date,
  language: string,
  style: 'long' | 'narrow' = 'long',
): string {
  const distance = Date.parse(at) - now.getTime();
  if (Math.abs(distance) < NOW_THRESHOLD) {
    return new Intl.RelativeTimeFormat(language, {
      numeric: 'auto',
      style,
    }).format(0, 'second');
  }
  // Avoids `tomorrow`: 47 hours truncate to one day, but may not be tomorrow.
  const format = new Intl.RelativeTimeFormat(language, { style });
  const [unit, size] =
    UNITS.find(([, ms]) => Math.abs(distance) >= ms) ?? UNITS[UNITS.length - 1];
  return format.format(Math.trunc(distance / size), unit);
}

/**
 * Cached by language, because every relative time needs one and they are slow
 * to create.
 */
const exactFormats = new Map<string, Intl.DateTimeFormat>();

/** Formats a timestamp in the user's time zone, including the zone's name. */
export function exactTime(at: string, language: string): string {
  const format =
    exactFormats.get(language) ??
    new Intl.DateTimeFormat(language, {
      dateStyle: 'medium',
      timeStyle: 'long',
    });
  exactFormats.set(language, format);
  return format.format(new Date(at));
}

/** The format of a time of day, on all pages. */
export const CLOCK = { hour: 'numeric', minute: '2-digit' } as const;

/** Formats a timestamp to the minute, in the user's time zone, which it names. */
export function shortTime(at: string, language: string): string {
  return new Intl.DateTimeFormat(language, {
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    ...CLOCK,
    timeZoneName: 'short',
  }).format(new Date(at));
}

/** Formats a time of day in the user's time zone, with the date unless it is today. */
export function clockTime(at: string, now: Date, language: string): string {
  const date = new Date(at);
  const isToday = date.toDateString() === now.toDateString();
  return new Intl.DateTimeFormat(
    language,
    isToday ? CLOCK : { day: 'numeric', month: 'short', ...CLOCK },
  ).format(date);
}

/**
 * Formats a duration in its largest units, two by default: `1 min 5 sec`,
 * `2 days`.
 */
export function durationText(
  ms: number,
  language: string,
  maxUnits: number = 2,
): string {
  const units = [
    ['day', DAY],
    ['hour', HOUR],
    ['minute', MINUTE],
    ['second', SECOND],
  ] as const;
  let rest = Math.max(0, ms);
  const parts: string[] = [];
  for (const [unit, size] of units) {
    const count = Math.floor(rest / size);
    if (count > 0 && parts.length < maxUnits) {
      parts.push(withUnit(count, unit, language));
      rest -= count * size;
    } else if (parts.length > 0) {
      break;
    }
  }
  return parts.length > 0
    ? parts.join(' ')
    : withUnit(Math.round(rest), 'millisecond', language);
}

function withUnit(count: number, unit: string, language: string): string {
  return new Intl.NumberFormat(language, {
    style: 'unit',
    unit,
    unitDisplay: 'short',
  }).format(count);
}
