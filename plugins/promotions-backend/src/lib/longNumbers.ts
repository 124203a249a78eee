import {
  isJsonNumber,
  isLongNumber,
  toLongNumber,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isPlainObject } from './plainJson';

/*
 * Step outputs and configurations hold long numbers as strings, which is what the API and
 * modules expect. Their positions are recorded separately, so that they can be restored.
 */

type Members = Record<string, unknown>;

/**
 * For each top-level key, which of the numeric strings below it were long numbers: `[1]` means
 * the second one. Indexes are used because a path would reveal the keys of a secret output.
 */
export type NumberPositions = Record<string, number[]>;

/** The positions for the configuration and the output of a running step. */
export const numberPositions = new WeakMap<object, NumberPositions>();

/** Returns a copy with long numbers as text, and records their positions. */
export function flattenLongNumbers<T extends Members>(members: T): T {
  const positions = new Map<string, number[]>();
  const flat = mapNumerals(members, (numeral, name, position) => {
    if (isLongNumber(numeral)) {
      positions.set(name, positions.get(name) ?? []);
      positions.get(name)!.push(position);
    }
    return String(numeral);
  });
  if (positions.size > 0) {
    numberPositions.set(flat, Object.fromEntries(positions));
  }
  return flat;
}

/** Reverses `flattenLongNumbers`. */
export function restoreLongNumbers<T extends Members>(
  members: T,
  positions: unknown = numberPositions.get(members),
): T {
  if (!isPlainObject(positions)) {
    return members;
  }
  const sets = new Map(
    Object.entries(positions).map(([name, it]) => [name, new Set([it].flat())]),
  );
  return mapNumerals(members, (numeral, name, position) =>
    sets.get(name)?.has(position) ? toLongNumber(String(numeral)) : numeral,
  );
}

function mapNumerals<T extends Members>(
  members: T,
  map: (numeral: unknown, name: string, position: number) => unknown,
): T {
  return mapMembers(members, (member, name) => {
    let position = 0;
    const visit = (value: unknown): unknown => {
      if (typeof value === 'string' || isLongNumber(value)) {
        return isJsonNumber(String(value))
          ? map(value, name, position++)
          : String(value);
      }
      if (Array.isArray(value)) {
        return value.map(visit);
      }
      return isPlainObject(value) ? mapMembers(value, visit) : value;
    };
    return visit(member);
  }) as T;
}

/** Visits the keys in sorted order, because schemas and databases reorder them. */
function mapMembers(
  members: Members,
  map: (member: unknown, name: string) => unknown,
): Members {
  const names = Object.keys(members);
  const mapped = new Map(
    [...names].sort().map(name => [name, map(members[name], name)]),
  );
  return Object.fromEntries(names.map(name => [name, mapped.get(name)]));
}
