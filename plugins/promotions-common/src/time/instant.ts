/**
 * Decisions parse and format the same few timestamps repeatedly, which would
 * otherwise dominate their cost.
 */
const KEPT = 10_000;
const read = new Map<string, number>();
const written = new Map<number, string>();

/**
 * Parses an ISO 8601 timestamp to epoch milliseconds, or NaN if it is invalid.
 */
export function toMillis(instant: string): number {
  let ms = read.get(instant);
  if (ms === undefined) {
    ms = Date.parse(instant);
    keep(read, instant, ms);
  }
  return ms;
}

/** Formats epoch milliseconds as ISO 8601 in UTC. */
export function toInstant(ms: number): string {
  let text = written.get(ms);
  if (text === undefined) {
    text = new Date(ms).toISOString();
    keep(written, ms, text);
  }
  return text;
}

function keep<TKey, TValue>(
  map: Map<TKey, TValue>,
  key: TKey,
  value: TValue,
): void {
  if (map.size >= KEPT) {
    map.clear();
  }
  map.set(key, value);
}

/**
 * Sorts timestamps in ascending order. Those in the same format are compared as
 * text, which is ten times faster than parsing.
 */
export function compareInstants(a: string, b: string): number {
  const oneFormat = a.length === b.length && a.endsWith('Z') && b.endsWith('Z');
  return oneFormat ? compareText(a, b) : toMillis(a) - toMillis(b);
}

/** Compares strings by code unit, independent of the locale. */
export function compareText(a: string, b: string): number {
  if (a === b) {
    return 0;
  }
  return a < b ? -1 : 1;
}
