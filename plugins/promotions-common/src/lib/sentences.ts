import { formatDuration } from './time/duration';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

// British English has no comma before the last item.
const LISTS = {
  and: new Intl.ListFormat('en-GB'),
  or: new Intl.ListFormat('en-GB', { type: 'disjunction' }),
};

/** Joins names as `a`, `a and b`, or `a, b and c`. */
export function formatList(
  names: readonly string[],
  conjunction: 'and' | 'or' = 'and',
): string {
  return LISTS[conjunction].format(names);
}

/**
 * Returns the short name of a user. Other refs are returned unchanged.
 *
 * @param ref - entity ref
 */
export function personName(ref: string): string {
  return ref.replace(/^user:(default\/)?/, '');
}

/** Returns an entity ref without its kind and the default namespace. */
export function entityName(ref: string): string {
  return ref.replace(/^[^:/]+:/, '').replace(/^default\//, '');
}

/** Formats a timestamp in UTC to the minute, such as `2026-01-12 21:00 UTC`. */
export function instantName(instant: string): string {
  return `${instant.slice(0, 10)} ${instant.slice(11, 16)} UTC`;
}

/** The markup of messages: a code span, or the result of `instantName`. */
const MARKUP = /(`[^`]+`|\b\d{4}-\d\d-\d\d \d\d:\d\d UTC\b)/;

/** Splits a message at its markup. The value of an instant is a timestamp. */
export function messageParts(
  message: string,
): Array<{ kind: 'text' | 'code' | 'instant'; value: string }> {
  return message.split(MARKUP).map((value, index) => {
    if (index % 2 === 1 && value.startsWith('`')) {
      return { kind: 'code', value: value.slice(1, -1) };
    }
    const instant = `${value.slice(0, 10)}T${value.slice(11, 16)}:00.000Z`;
    // A reason or a log line can contain a date that does not exist.
    return index % 2 === 1 && !Number.isNaN(Date.parse(instant))
      ? { kind: 'instant', value: instant }
      : { kind: 'text', value };
  });
}

/** Single-entry cache: the same duration is formatted repeatedly. */
let lastFormatted = { ms: 0, text: formatDuration(0) };

/** Formats a duration, rounded down to a readable precision. */
export function formatRoundedDuration(ms: number): string {
  if (ms !== lastFormatted.ms) {
    lastFormatted = { ms, text: roundAndFormat(ms) };
  }
  return lastFormatted.text;
}

function roundAndFormat(ms: number): string {
  let precision = 1;
  if (ms >= DAY) {
    precision = HOUR;
  } else if (ms >= HOUR) {
    precision = MINUTE;
  } else if (ms >= SECOND) {
    precision = SECOND;
  }
  return formatDuration(ms - (ms % precision));
}

/** Adds a period unless the text already ends with punctuation. */
export function sentence(text: string): string {
  return /[.!?…]$/.test(text) ? text : `${text}.`;
}

/** Shortens a message to its first sentence. A period within parentheses ends none. */
export function firstSentence(text: string): string {
  return text.split(/(?<=[.!?])\s+(?![^(]*\))/, 1)[0];
}

/**
 * Returns the author of an outside change, to follow "by". Placeholders such as "Someone" are
 * not names, so they are lowercased.
 */
export function authorAfterBy(author: string): string {
  return ['A force push', 'Someone'].includes(author)
    ? author.toLowerCase()
    : author;
}

/** Describes the status that a condition had before it became unknown. */
export function describeLastResult(status: string): string {
  const other = status === 'False' ? 'failed' : `reported ${status}`;
  return `The last check ${status === 'True' ? 'passed' : other}`;
}

/** Says how a promotion ended, if it did not succeed. */
export function endingVerb(phase: string): string {
  return phase === 'Aborted' ? 'was aborted' : 'failed';
}

/** Returns ` (text)` without a final period, or an empty string. */
export function parenthetical(text: string | undefined): string {
  return text ? ` (${text.replace(/\.$/, '')})` : '';
}

/** Removes backticks, for output that does not render Markdown. */
export function withoutBackticks(text: string): string {
  return text.replaceAll('`', '');
}

/** Completes a sentence with its cause, if any. One that starts with "after" needs no colon. */
export function withCause(text: string, cause: string | undefined): string {
  const separator = cause?.startsWith('after ') ? ' ' : ': ';
  return sentence(cause ? `${text}${separator}${cause}` : text);
}
