import {
  evaluateExpression,
  ExpressionError,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Untranslatable } from './Untranslatable';

export type ValueType = 'string' | 'number' | 'boolean' | 'list' | 'map';

/** Binding strengths of CEL, from weakest to strongest. */
export const Level = {
  conditional: 0,
  or: 1,
  and: 2,
  relation: 3,
  sum: 4,
  product: 5,
  unary: 6,
  member: 7,
} as const;

/** A translated expression: its CEL, and what is known about its result. */
export interface Value {
  /** Absent for Kargo objects of which only the fields have an equivalent. */
  cel?: string;
  /** How the source spells an object without `cel`, for messages. */
  label?: string;
  /** Why the value is `nil`. */
  reason?: string;
  level?: number;
  type?: ValueType;
  /** The result, if it is the same in every promotion to the stage. */
  known?: unknown;
  /** Whether `cel` is the result itself. */
  isLiteral?: boolean;
  /** Conditions without which Kargo yields `nil`, and CEL fails. */
  guards?: Value[];
  /** Whether the value is the result of `?.`, which guards the whole chain. */
  isOptional?: boolean;
  /**
   * The text with the quotes that `quote()` adds. Kargo removes them only from a
   * whole field, which it then does not convert to another type.
   */
  quoted?: Value;
  /** The pieces of a concatenated text. */
  parts?: Value[];
  /** The contents of a list or map that is written out. */
  items?: Value[];
  entries?: Array<[string, Value]>;
  /** The value that `toJSON()` or `quote()` serializes. */
  serialized?: Value;
  field?(name: string): Value;
  method?(name: string, args: Value[]): Value;
}

/** Limits the growth of expressions whose variables are inlined. */
const MAX_CEL_LENGTH = 4096;
const MAX_TEXT_LENGTH = 100_000;
const IDENTIFIER = /^[A-Za-z_]\w*$/;
const RESERVED = new Set(
  'as break const continue else false for function if import in let loop namespace null package return true var void while'.split(
    ' ',
  ),
);

/** Returns the CEL of a value, in parentheses if it binds weaker than `level`. */
export function print(value: Value, level: number = Level.conditional): string {
  if (value.cel === undefined) {
    throw new Untranslatable(
      `${
        value.label ? `\`${value.label}\`` : 'This value'
      } has no equivalent in this form.`,
    );
  }
  if (value.cel.length > MAX_CEL_LENGTH && !value.isLiteral) {
    throw new Untranslatable(
      `The expression would be longer than ${MAX_CEL_LENGTH} characters.`,
    );
  }
  return (value.level ?? Level.member) < level ? `(${value.cel})` : value.cel;
}

export function literal(known: unknown): Value {
  if (Array.isArray(known)) {
    return list(known.map(literal));
  }
  if (typeof known === 'object' && known !== null) {
    return map(Object.entries(known).map(([k, v]) => [k, literal(v)]));
  }
  return {
    cel: printScalar(known),
    type: (['string', 'number', 'boolean'] as const).find(
      type => typeof known === type,
    ),
    known,
    isLiteral: true,
  };
}

function printScalar(value: unknown): string {
  if (typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER) {
    // Without an exponent, CEL would read an integer that may overflow.
    return value.toExponential();
  }
  const json = JSON.stringify(value);
  return typeof value === 'string' && !/['"]/.test(value)
    ? `'${json.slice(1, -1)}'`
    : json;
}

export const NULL = literal(null);

/** Kargo's `nil`, with the error for reading a field of it. */
export function missing(reason: string): Value {
  return { ...NULL, reason };
}

export function list(items: Value[]): Value {
  return {
    cel: `[${items.map(item => print(item)).join(', ')}]`,
    type: 'list',
    items,
    known: items.every(isKnown) ? items.map(item => item.known) : undefined,
  };
}

export function map(entries: Array<[string, Value]>): Value {
  const pairs = entries.map(([k, v]) => `${print(literal(k))}: ${print(v)}`);
  return {
    cel: `{${pairs.join(', ')}}`,
    type: 'map',
    entries,
    known: entries.every(([, value]) => isKnown(value))
      ? Object.fromEntries(entries.map(([key, { known }]) => [key, known]))
      : undefined,
  };
}

export function isKnown(value: Value): boolean {
  return value.known !== undefined;
}

/** A Kargo object whose fields are translated one by one. */
export function object(
  label: string,
  fields: Record<string, Value | (() => Value)>,
): Value & Required<Pick<Value, 'field'>> {
  return {
    label,
    field(name) {
      if (!Object.hasOwn(fields, name)) {
        throw new Untranslatable(`\`${label}.${name}\` has no equivalent.`);
      }
      const found = fields[name];
      return typeof found === 'function' ? found() : found;
    },
  };
}

/** Builds a field access, such as `outputs['read-chart'].version`. */
export function path(root: string | Value, ...names: string[]): Value {
  const start = typeof root === 'string' ? root : print(root, Level.member);
  const accessors = names.map(name =>
    isIdentifier(name) ? `.${name}` : `[${print(literal(name))}]`,
  );
  return { cel: start + accessors.join('') };
}

export function textPath(root: string | Value, ...names: string[]): Value {
  return { ...path(root, ...names), type: 'string' };
}

/** Builds the test for the presence of a field. */
export function has(owner: Value, name: string): Value {
  return isIdentifier(name)
    ? { cel: `has(${print(path(owner, name))})`, type: 'boolean' }
    : operation(literal(name), 'in', owner);
}

export function isIdentifier(name: string): boolean {
  return IDENTIFIER.test(name) && !RESERVED.has(name);
}

/** Builds a value from others, and computes its result if theirs are known. */
export function derive(
  args: Value[],
  build: (...args: Value[]) => string,
  traits: Pick<Value, 'type' | 'level'> = {},
): Value {
  const value = { ...traits, cel: build(...args) };
  if (args.length === 0 || !args.every(isKnown)) {
    return value;
  }
  try {
    const cel = build(...args.map(arg => literal(arg.known)));
    const known = evaluateExpression(cel, {});
    return args.every(arg => arg.isLiteral)
      ? literal(known)
      : { ...value, known };
  } catch (error) {
    // The expression may be in a branch that is never evaluated.
    if (error instanceof ExpressionError) {
      return value;
    }
    throw error;
  }
}

export function call(name: string, args: Value[], type?: ValueType): Value {
  return derive(
    args,
    (...values) => `${name}(${values.map(arg => print(arg)).join(', ')})`,
    { type },
  );
}

export function method(name: string, args: Value[], type?: ValueType): Value {
  return derive(
    args,
    (target, ...rest) =>
      `${print(target, Level.member)}.${name}(${rest
        .map(arg => print(arg))
        .join(', ')})`,
    { type },
  );
}

const LEVELS: Record<string, number> = {
  '||': Level.or,
  '&&': Level.and,
  '+': Level.sum,
  '-': Level.sum,
  '*': Level.product,
  '/': Level.product,
  '%': Level.product,
};

export function operation(left: Value, operator: string, right: Value): Value {
  const level = LEVELS[operator] ?? Level.relation;
  const isLogical = level < Level.relation;
  const value = derive(
    [left, right],
    (a, b) =>
      `${print(a, level)} ${operator} ${print(
        b,
        isLogical ? level : level + 1,
      )}`,
    {
      level,
      type: level <= Level.relation ? 'boolean' : (left.type ?? right.type),
    },
  );
  const decisive = operator === '||';
  return isLogical && [left.known, right.known].includes(decisive)
    ? { ...value, known: decisive }
    : value;
}

export function all(conditions: Value[]): Value {
  return conditions.length
    ? conditions.reduce((left, right) => operation(left, '&&', right))
    : literal(true);
}

export function not(value: Value): Value {
  return derive([value], operand => `!${print(operand, Level.member)}`, {
    level: Level.unary,
    type: 'boolean',
  });
}

export function conditional(test: Value, yes: Value, no: Value): Value {
  const chosen = test.known ? yes : no;
  if (test.isLiteral) {
    return chosen;
  }
  return {
    cel: `${print(test, Level.or)} ? ${print(yes, Level.or)} : ${print(no)}`,
    level: Level.conditional,
    type: yes.type === no.type ? yes.type : undefined,
    known: isKnown(test) ? chosen.known : undefined,
    quoted:
      (yes.quoted ?? no.quoted) &&
      conditional(test, yes.quoted ?? yes, no.quoted ?? no),
  };
}

export function asText(value: Value): Value {
  return value.type === 'string' ? value : call('string', [value], 'string');
}

/** Joins texts and values. The result is written as a template if possible. */
export function concat(...pieces: Array<string | Value>): Value {
  const parts = pieces
    .map(piece => (typeof piece === 'string' ? literal(piece) : piece))
    .flatMap(piece => piece.parts ?? [piece])
    .filter(part => !(part.isLiteral && part.known === ''));
  const length = parts.reduce((sum, part) => sum + print(part).length, 0);
  if (length > MAX_TEXT_LENGTH) {
    throw new Untranslatable(
      `The text would be longer than ${MAX_TEXT_LENGTH} characters.`,
    );
  }
  if (parts.every(part => part.isLiteral)) {
    return literal(joinKnown(parts));
  }
  return {
    cel: parts.map(part => print(asText(part), Level.sum)).join(' + '),
    level: Level.sum,
    type: 'string',
    parts,
    known: parts.every(isKnown) ? joinKnown(parts) : undefined,
  };
}

/** Like Kargo and like templates, writes results other than texts as JSON. */
export function joinKnown(parts: Value[]): string {
  return parts
    .map(({ known }) =>
      typeof known === 'string' ? known : JSON.stringify(known),
    )
    .join('');
}

/** Returns the value as it is written in a document, with `${{ }}`. */
export function toDocument(value: Value): unknown {
  if (value.items) {
    return value.items.map(toDocument);
  }
  if (value.entries) {
    return Object.fromEntries(
      value.entries.map(([key, member]) => [key, toDocument(member)]),
    );
  }
  if (value.isLiteral) {
    return typeof value.known === 'string'
      ? escapeTemplate(value.known)
      : value.known;
  }
  return value.parts && value.parts.length > 1
    ? toTemplate(value.parts)
    : interpolation(value);
}

function toTemplate(parts: Value[]): string {
  let template = '';
  // Adjacent literals are escaped together, because they can form a `${{`.
  let text = '';
  for (const part of parts) {
    if (part.isLiteral) {
      text += joinKnown([part]);
      continue;
    }
    // A `$` would escape the expression after it.
    const dollars = /(?<!\$)\$+$/.exec(text)?.[0] ?? '';
    template +=
      escapeTemplate(text.slice(0, text.length - dollars.length)) +
      (dollars && interpolation(literal(dollars))) +
      interpolation(part);
    text = '';
  }
  return template + escapeTemplate(text);
}

function escapeTemplate(text: string): string {
  return text.split('${{').join('$${{');
}

function interpolation(value: Value): string {
  return `\${{ ${print(value)} }}`;
}
