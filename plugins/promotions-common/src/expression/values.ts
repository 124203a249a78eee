import {
  celList,
  celMap,
  CelList,
  CelMap,
  CelValue,
  isCelList,
  isCelMap,
  isCelUint,
} from '@bufbuild/cel';
import { isLongNumber, LongNumber } from '../lib/exactJson';
import { ExpressionError } from './ExpressionError';

/** Number of characters or bytes per unit of weight. */
export const CHARACTERS_PER_WEIGHT = 16;

const weights = new WeakMap<CelList | CelMap, number>();
const items = new WeakMap<CelList, readonly CelValue[]>();

/**
 * Returns the number of values in a tree, counting strings by length. Shared
 * values count at every occurrence, as they do when compared or serialized.
 */
export function weightOf(value: CelValue): number {
  if (typeof value === 'string' || value instanceof Uint8Array) {
    return 1 + value.length / CHARACTERS_PER_WEIGHT;
  }
  if (!isCelList(value) && !isCelMap(value)) {
    return 1;
  }
  let weight = weights.get(value);
  if (weight === undefined) {
    weight = 1;
    for (const child of isCelList(value) ? itemsOf(value) : value.values()) {
      weight += weightOf(child);
    }
    if (isCelMap(value)) {
      for (const key of value.keys()) {
        weight += weightOf(key);
      }
    }
    weights.set(value, weight);
  }
  return weight;
}

/**
 * Returns the elements of a list. The array is shared and must not be modified.
 */
export function itemsOf(list: CelList): readonly CelValue[] {
  let cached = items.get(list);
  if (cached === undefined) {
    cached = Array.from(list);
    items.set(list, cached);
  }
  return cached;
}

/**
 * Concatenates two lists. The library nests them instead, which makes reading a
 * list built in a loop quadratic.
 */
export function concatenate(left: CelList, right: CelList): CelList {
  const joined = itemsOf(left).concat(itemsOf(right));
  const list = celList(joined);
  items.set(list, joined);
  weights.set(list, weightOf(left) + weightOf(right) - 1);
  return list;
}

const converted = new WeakMap<object, CelValue>();
const immutable = new WeakSet<object>();

/** Marks a value as immutable, so that its conversion to CEL is cached. */
export function markImmutable<T extends object>(value: T): T {
  immutable.add(value);
  return value;
}

/** Returns the text that stands for a long number in an expression. */
export type SpellNumber = (number: LongNumber) => string;

/**
 * Converts JSON to CEL. Whole numbers become integers, so that `x + 1` and
 * `list[x]` work. Non-JSON values are omitted.
 */
export function fromJson(
  value: unknown,
  spell: SpellNumber = String,
): CelValue | undefined {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      return Number.isSafeInteger(value) ? BigInt(value) : value;
    case 'object':
      if (isLongNumber(value)) {
        return spell(value);
      }
      return value === null ? null : fromJsonObject(value, spell);
    default:
      return undefined;
  }
}

function fromJsonObject(value: object, spell: SpellNumber): CelValue {
  const cached = converted.get(value);
  if (cached !== undefined) {
    return cached;
  }
  const result = Array.isArray(value)
    ? celList(value.map(item => fromJson(item, spell) ?? null))
    : withNullKeys(fromJsonMap(value, spell));
  if (immutable.has(value)) {
    converted.set(value, result);
  }
  return result;
}

/**
 * Makes `in` and `has()` true for keys whose value is `null`, as the CEL
 * specification requires. The library treats such keys as absent.
 */
export function withNullKeys(map: CelMap): CelMap {
  return Object.assign(map, {
    has: (key: Parameters<CelMap['has']>[0]) => map.get(key) !== undefined,
  });
}

/** A map value that throws an error when it is read. */
export class UnreadableValue {
  /** @param message - the error message, for the author of the expression */
  constructor(readonly message: string) {}
}

function fromJsonMap(value: object, spell: SpellNumber): CelMap {
  const members = new Map<string, CelValue>();
  const unreadable = new Map<unknown, string>();
  for (const [key, member] of Object.entries(value)) {
    if (member instanceof UnreadableValue) {
      unreadable.set(key, member.message);
      continue;
    }
    const result = fromJson(member, spell);
    if (result !== undefined) {
      members.set(key, result);
    }
  }
  const map = celMap(members);
  return unreadable.size === 0 ? map : withUnreadable(map, unreadable);
}

function withUnreadable(
  map: CelMap,
  unreadable: ReadonlyMap<unknown, string>,
): CelMap {
  const get = map.get.bind(map);
  return Object.assign(map, {
    get: (key: Parameters<CelMap['get']>[0]) => {
      const message = unreadable.get(key);
      if (message !== undefined) {
        throw new ExpressionError(message);
      }
      return get(key);
    },
  });
}

/**
 * Converts a CEL value to JSON.
 *
 * @throws ExpressionError if the value has no JSON representation.
 */
export function toJson(value: CelValue): unknown {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      return finite(value);
    case 'bigint':
      return safe(value);
    default:
      break;
  }
  if (value === null) {
    return null;
  }
  if (isCelUint(value)) {
    return safe(value.value);
  }
  if (isCelList(value)) {
    return itemsOf(value).map(toJson);
  }
  if (isCelMap(value)) {
    // `fromEntries` never calls setters, so `__proto__` is an ordinary key.
    return Object.fromEntries(
      Array.from(value.entries(), ([key, member]) => [
        isCelUint(key) ? String(key.value) : String(key),
        toJson(member),
      ]),
    );
  }
  throw new ExpressionError(
    'The result must be text, a number, a boolean, null, a list or a map. Convert it, for example with string(…).',
  );
}

function finite(value: number): number {
  if (!Number.isFinite(value)) {
    throw new ExpressionError(`The result is not a finite number (${value}).`);
  }
  return value;
}

function safe(value: bigint): number {
  const result = Number(value);
  if (!Number.isSafeInteger(result)) {
    throw new ExpressionError(
      `The integer ${value} is too large to represent exactly. Convert it with string(…).`,
    );
  }
  return result;
}
