import { jsonString } from './functions';
import { Insertions } from './Insertions';
import { orNull, Scope, translateExpression } from './translate';
import { Untranslatable } from './Untranslatable';
import { call, concat, literal, operation, print, Value } from './Value';

const OPENING = /\$\{[{%]/;

/** Splits a text like Kargo: an expression ends at the first delimiter. */
function split(template: string): Array<string | { source: string }> {
  const parts: Array<string | { source: string }> = [];
  let rest = template;
  for (let open = OPENING.exec(rest); open; open = OPENING.exec(rest)) {
    const start = open.index + open[0].length;
    const closing = open[0] === '${{' ? '}}' : '%}';
    const end = rest.indexOf(closing, start);
    if (end < 0) {
      throw new Untranslatable(`\`${open[0]}\` has no closing \`${closing}\`.`);
    }
    parts.push(rest.slice(0, open.index), { source: rest.slice(start, end) });
    rest = rest.slice(end + closing.length);
  }
  return [...parts, rest].filter(part => part !== '');
}

export function hasExpression(text: string): boolean {
  return OPENING.test(text);
}

/**
 * Translates a text with `${{ }}` or `${% %}` expressions.
 *
 * @throws Untranslatable
 */
export function translateTemplate(template: string, scope: Scope): Value {
  if (!hasExpression(template)) {
    return literal(template);
  }
  // Kargo removes quotes around the result, which then stays a text.
  const quoted = /^"([^]*)"(\n?)$/.exec(template);
  const parts = translateParts(
    quoted ? quoted[1] + quoted[2] : template,
    scope,
  );
  const [first, second = '\n', ...others] = parts;
  if (!quoted && typeof first !== 'string' && second === '\n' && !others[0]) {
    // The line break of a block scalar survives only in a text.
    return parts.length === 1 || first.type !== 'string'
      ? first
      : { ...concat(first, '\n'), quoted: first.quoted };
  }
  const text = concat(...parts.map(embedded));
  return quoted ? { ...text, quoted: concat('"', text, '"') } : text;
}

/** Translates an expression that a step evaluates itself. */
export function translateInnerExpression(
  template: string,
  outer: Scope,
  inner: Scope,
): Value {
  const text = concat(...translateParts(template, outer).map(embedded));
  const insertions = new Insertions();
  return insertions.restore(print(orNull(insertions.translate(text, inner))));
}

function translateParts(template: string, scope: Scope): Array<string | Value> {
  return split(template).map(part =>
    typeof part === 'string'
      ? part
      : orNull(translateExpression(part.source, scope)),
  );
}

/** Returns what Kargo writes for a part of a longer text. */
function embedded(part: string | Value): string | Value {
  if (typeof part === 'string') {
    return part;
  }
  if (part.reason) {
    throw new Untranslatable(part.reason);
  }
  if (part.serialized) {
    const { serialized } = part;
    return serialized.type === 'string'
      ? jsonString(serialized)
      : { cel: print(serialized) };
  }
  return part.quoted ?? part;
}

/**
 * Applies Kargo's conversion of results that look like numbers, booleans or JSON.
 * Only known texts are converted, so that a tag such as `1.20` stays intact.
 */
export function withKargoType(value: Value): Value {
  const { known } = value;
  if (value.quoted || typeof known !== 'string') {
    return value;
  }
  if (/^(true|True|TRUE|false|False|FALSE)$/.test(known)) {
    return asBoolean(value);
  }
  if (/^-?\d+(\.\d+)?$/.test(known)) {
    return call(known.includes('.') ? 'double' : 'int', [value], 'number');
  }
  return /^\s*[[{]/.test(known) ? (parseJson(known) ?? value) : value;
}

function parseJson(text: string): Value | undefined {
  try {
    return literal(JSON.parse(text));
  } catch (error) {
    if (error instanceof Untranslatable) {
      throw error;
    }
    return undefined;
  }
}

export function asBoolean(value: Value): Value {
  if (value.type !== 'string') {
    return value;
  }
  return /^(true|false)$/.test(String(value.known))
    ? operation(value, '==', literal('true'))
    : call('bool', [value], 'boolean');
}
