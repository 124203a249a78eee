/**
 * Only long numbers and large exponents can lose digits. A reviver is slow, so
 * the match must end like a number, which excludes most commit hashes.
 */
const MAY_LOSE_DIGITS =
  /(?:[\d.]{16}(?:e[+-]?\d+)?|\de[+-]?\d{3,})(?:[\s,\]}]|$)/i;

/** Whether converting the text of a number to a double keeps all its digits. */
export function isExactNumber(literal: string): boolean {
  const number = Number(literal);
  // C and PHP print a double with 17 digits: 0.1 as 0.10000000000000001.
  const spellings = /[.e]/i.test(literal)
    ? [String(number), number.toPrecision(17)]
    : [String(number)];
  return spellings.map(significantDigits).includes(significantDigits(literal));
}

function significantDigits(literal: string): string {
  const [mantissa] = literal.replace('.', '').split(/e/i);
  return /[1-9](?:\d*[1-9])?/.exec(mantissa)?.[0] ?? '';
}

/**
 * Parses JSON without rounding numbers.
 *
 * @param keep - converts the text of a number that a double cannot represent.
 * Defaults to keeping the text
 */
export function parseExactJson(
  text: string,
  keep: (literal: string) => unknown = String,
): unknown {
  const reviver = (_: string, value: unknown, context?: { source: string }) =>
    typeof value === 'number' && context && !isExactNumber(context.source)
      ? keep(context.source)
      : value;
  return JSON.parse(text, MAY_LOSE_DIGITS.test(text) ? reviver : undefined);
}

declare const LONG: unique symbol;

/**
 * A number that a double would round, with all its digits. It is a `String`
 * object, because that is the only wrapper that survives `structuredClone`
 * and that no JSON value can imitate.
 */
export interface LongNumber {
  readonly [LONG]: true;
}

export function toLongNumber(literal: string): LongNumber {
  return Object(literal);
}

export function isLongNumber(value: unknown): value is LongNumber {
  return (
    typeof value === 'object' &&
    Object.prototype.toString.call(value) === '[object String]'
  );
}

export function isJsonNumber(text: string): boolean {
  return /^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i.test(text);
}

/** Like `JSON.stringify`, and writes long numbers without quotes. */
export function stringifyExactJson(value: unknown, indent?: string): string {
  const json = JSON as JSON & { rawJSON(literal: string): unknown };
  return JSON.stringify(
    value,
    (_, it) => (isLongNumber(it) ? json.rawJSON(String(it)) : it),
    indent,
  );
}
