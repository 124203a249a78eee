import { InputError } from '@backstage/errors';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const UNITS: ReadonlyMap<string, number> = new Map(
  [
    { ms: 7 * DAY, names: ['w', 'wk', 'wks', 'week', 'weeks'] },
    { ms: DAY, names: ['d', 'day', 'days'] },
    { ms: HOUR, names: ['h', 'hr', 'hrs', 'hour', 'hours'] },
    { ms: MINUTE, names: ['m', 'min', 'mins', 'minute', 'minutes'] },
    { ms: SECOND, names: ['s', 'sec', 'secs', 'second', 'seconds'] },
    {
      ms: 1,
      names: ['ms', 'msec', 'msecs', 'millisecond', 'milliseconds'],
    },
    // The micro sign and the Greek letter mu.
    { ms: 1e-3, names: ['us', '\u00b5s', '\u03bcs'] },
    { ms: 1e-6, names: ['ns'] },
  ].flatMap(({ ms, names }) => names.map(name => [name, ms] as const)),
);

/** Largest first. */
const FORMAT_UNITS = [
  { unit: 'd', size: DAY },
  { unit: 'h', size: HOUR },
  { unit: 'm', size: MINUTE },
  { unit: 's', size: SECOND },
  { unit: 'ms', size: 1 },
] as const;

const ISO_UNITS: ReadonlyArray<{ group: string; ms: number }> = [
  { group: 'weeks', ms: 7 * DAY },
  { group: 'days', ms: DAY },
  { group: 'hours', ms: HOUR },
  { group: 'minutes', ms: MINUTE },
  { group: 'seconds', ms: SECOND },
];

const NUMBER = String.raw`\d+(?:[.,]\d+)?`;
const ISO_PATTERN = new RegExp(
  `^P(?:(?<weeks>${NUMBER})W)?(?:(?<days>${NUMBER})D)?` +
    `(?:T(?:(?<hours>${NUMBER})H)?(?:(?<minutes>${NUMBER})M)?(?:(?<seconds>${NUMBER})S)?)?$`,
);
/** An amount with its unit, and an optional separator. */
const PART =
  /(\d+(?:\.\d*|,\d+)?|\.\d+)\s*([a-z\u00b5\u03bc]+)\s*(?:(?:,|and)\s*(?=[\d.]))?/giy;
/** Ambiguous: `1,500` can mean 1.5 or 1500. */
const THOUSANDS = /,\d{3}$/;

/** Longer input is not a duration; the bound keeps the patterns cheap. */
const MAX_LENGTH = 64;

/**
 * The maximum duration in milliseconds: 100 years of 365 days. Adding it to any
 * realistic date gives a valid date.
 */
export const MAX_DURATION_MS = 36_500 * DAY;

/**
 * Parses a duration from a document, configuration, request or form.
 *
 * Accepts amounts with units (`1h30m`, `1h 30m`, `1 h`, `90min`, `2 weeks`,
 * `1.5h`, `500ms`, `0`) and ISO 8601 (`PT1H30M`, `P7D`, `P1W`). Rejects months
 * and years, which have no fixed length, and the ambiguous unit `M`. Fractions
 * of a millisecond are rounded.
 *
 * @returns Milliseconds, as a non-negative integer.
 * @throws InputError with a user-facing message if the text is invalid.
 *
 * @public
 */
export function parseDuration(text: string): number {
  const trimmed = text.trim();
  const ms =
    trimmed.length > MAX_LENGTH
      ? undefined
      : (parseIso(trimmed.toUpperCase()) ?? parseAmounts(trimmed));
  if (ms === undefined) {
    throw new InputError(
      `'${shorten(trimmed)}' is not a duration. ${formatHint(trimmed)}`,
    );
  }
  if (ms > MAX_DURATION_MS) {
    throw new InputError(
      `'${shorten(trimmed)}' is too long. The maximum duration is 36500d.`,
    );
  }
  return Math.round(ms);
}

function parseIso(text: string): number | undefined {
  // Require at least one part, and one after a T.
  if (!/\d/.test(text) || text.endsWith('T')) {
    return undefined;
  }
  const groups = ISO_PATTERN.exec(text)?.groups;
  if (!groups) {
    return undefined;
  }
  return ISO_UNITS.reduce(
    (sum, { group, ms }) =>
      sum + Number((groups[group] ?? '0').replace(',', '.')) * ms,
    0,
  );
}

function parseAmounts(text: string): number | undefined {
  if (text === '0') {
    return 0;
  }
  let sum = 0;
  let end = 0;
  for (const [part, amount, unit] of text.matchAll(PART)) {
    const ms = unit === 'M' ? undefined : UNITS.get(unit.toLowerCase());
    if (ms === undefined || THOUSANDS.test(amount)) {
      return undefined;
    }
    sum += Number(amount.replace(',', '.')) * ms;
    end += part.length;
  }
  return end > 0 && end === text.length ? sum : undefined;
}

function formatHint(text: string): string {
  if (/^\d{1,9}$/.test(text)) {
    return `Add a unit, such as ${text}s, ${text}m or ${text}h.`;
  }
  if (/\d\s*(?:M|mo|months?|y|yrs?|years?)\b/i.test(text)) {
    return 'Use days, hours or minutes, such as 30d or 5m. Months and years have no fixed length.';
  }
  return 'Use a value such as 1h30m, 45s or 7d, or ISO 8601 such as PT1H30M.';
}

function shorten(text: string): string {
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

/**
 * Formats a duration so that it round-trips through {@link parseDuration}, such
 * as `7d`, `1h30m`, `1s500ms` or `0s`.
 *
 * @param ms - Milliseconds. Fractions are rounded, and negative values count as
 * 0.
 *
 * @public
 */
export function formatDuration(ms: number): string {
  let rest = Math.max(0, Math.round(ms));
  let text = '';
  for (const { unit, size } of FORMAT_UNITS) {
    if (rest >= size) {
      text += `${Math.floor(rest / size)}${unit}`;
      rest %= size;
    }
  }
  return text || '0s';
}
