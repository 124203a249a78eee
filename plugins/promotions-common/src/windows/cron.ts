import { InputError } from '@backstage/errors';
import { CronExpression, CronExpressionParser } from 'cron-parser';
import { charge, oncePerBudget } from '../support/budget';

/** A parsed cron expression. */
export interface CronFields {
  /** Each field is sorted in ascending order. */
  minutes: readonly number[];
  hours: readonly number[];
  daysOfMonth: readonly number[];
  months: readonly number[];
  /** Sunday is 0. */
  daysOfWeek: readonly number[];
  /** Whether the field is `*`. */
  anyDayOfMonth: boolean;
  anyDayOfWeek: boolean;
}

interface Field {
  name: string;
  /** Lowercase names that can replace a number. */
  names: readonly string[];
}

const FIELDS: readonly Field[] = [
  { name: 'minute', names: [] },
  { name: 'hour', names: [] },
  { name: 'day of the month', names: [] },
  {
    name: 'month',
    names: 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' '),
  },
  { name: 'day of the week', names: 'sun mon tue wed thu fri sat'.split(' ') },
];

const SHORTHANDS = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
]);

/** Longer than an expression that lists every value of every field. */
const MAX_LENGTH = 512;

/** Matches a wildcard with no step, or a step of 1. */
const ANY = /^\*(\/1)?$/;

/**
 * Parses a five-field cron expression. Supports numbers, `*`, lists, ranges,
 * steps, three-letter English month and weekday names, and the shorthands
 * `@hourly`, `@daily`, `@midnight`, `@weekly`, `@monthly`, `@yearly` and
 * `@annually`.
 *
 * Rejects extensions (seconds, `L`, `W`, `#`, `?`, `H`), whose meaning differs
 * between implementations.
 *
 * @throws InputError with a user-facing message if the expression is invalid
 */
export function parseCron(text: string): CronFields {
  return oncePerBudget(parseCron, text, () => {
    charge(100 + Math.min(text.length, MAX_LENGTH), 'windows');
    return parseFields(text);
  });
}

function parseFields(text: string): CronFields {
  const fields = split(text);
  fields.forEach((field, n) => checkWords(text, field, FIELDS[n]));
  const [minute, hour, dayOfMonth, month, dayOfWeek] = fields;
  // Parse the day and month separately, because the library rejects dates that
  // never occur. Those are not syntax errors; see `neverOpens`.
  const days = read(text, [minute, hour, dayOfMonth, '*', '*']);
  const rest = read(text, [minute, hour, '*', month, dayOfWeek]);
  return {
    minutes: numbers(days.minute),
    hours: numbers(days.hour),
    daysOfMonth: numbers(days.dayOfMonth),
    months: numbers(rest.month),
    // The library lists Sunday as 0 in addition to 7.
    daysOfWeek: numbers(rest.dayOfWeek).filter(day => day < 7),
    anyDayOfMonth: ANY.test(dayOfMonth),
    anyDayOfWeek: ANY.test(dayOfWeek),
  };
}

function split(text: string): string[] {
  const trimmed = text.trim();
  if (trimmed.length > MAX_LENGTH) {
    throw invalidSchedule(text, `It is longer than ${MAX_LENGTH} characters.`);
  }
  const expression = trimmed.startsWith('@')
    ? SHORTHANDS.get(trimmed.toLowerCase())
    : trimmed;
  if (expression === undefined) {
    const known = [...SHORTHANDS.keys()].join(', ');
    throw invalidSchedule(text, `The available shorthands are ${known}.`);
  }
  const fields = expression === '' ? [] : expression.split(/\s+/);
  if (fields.length !== FIELDS.length) {
    throw invalidSchedule(text, `It has ${fields.length} fields.`);
  }
  return fields;
}

function checkWords(text: string, field: string, { name, names }: Field) {
  const known = (word: string) =>
    /^(\*|\d{1,2})$/.test(word) || names.includes(word.toLowerCase());
  if (!field.split(/[,/-]/).every(known)) {
    throw invalidSchedule(text, `'${field}' is not a valid ${name}.`);
  }
}

function read(text: string, fields: string[]) {
  try {
    return parseExpression(fields.join(' ')).fields;
  } catch (error) {
    throw invalidSchedule(
      text,
      `${error instanceof Error ? error.message : error}.`,
    );
  }
}

/** Parses deterministically: in UTC, with a fixed date and seed. */
function parseExpression(expression: string): CronExpression {
  return CronExpressionParser.parse(expression, {
    currentDate: new Date(0),
    tz: 'UTC',
    hashSeed: 'none',
  });
}

function invalidSchedule(text: string, reason: string): InputError {
  const excerpt =
    text.length > MAX_LENGTH ? `${text.slice(0, 60)}…` : text.trim();
  return new InputError(
    `'${excerpt}' is not a schedule. ${reason} Use a cron expression with five fields (minute, hour, day of the month, month, day of the week), such as 0 9 * * 1-5.`,
  );
}

/** The library returns the values sorted and unique. */
function numbers(field: { values: ReadonlyArray<number | string> }): number[] {
  return field.values.map(Number);
}
