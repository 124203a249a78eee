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
