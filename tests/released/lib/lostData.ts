import { isDeepStrictEqual } from 'node:util';

/** Computed for each request and not stored, so it may be reworded. */
const COMPUTED_MESSAGE = /^asks\[\d+\]\.requirements\[[^\]]+\]\.message$/;

/** Fields that were computed for each response, and repeated what others say. */
const REMOVED_FIELDS = ['actual', 'facts', 'situation', 'obsolete'];

/**
 * Lists the data that a response has lost, with paths. New fields are allowed,
 * and so are new items in lists whose items have an ID.
 */
export function findLostData(then: unknown, now: unknown, path = ''): string[] {
  if (Array.isArray(then) && Array.isArray(now)) {
    return lostItems(then, now, path);
  }
  if (isObject(then) && isObject(now)) {
    return Object.entries(then)
      .filter(([key]) => !REMOVED_FIELDS.includes(key))
      .flatMap(([key, value]) =>
        findLostData(value, now[key], path ? `${path}.${key}` : key),
      );
  }
  const isReworded = COMPUTED_MESSAGE.test(path) && typeof now === 'string';
  return isReworded || isDeepStrictEqual(then, now)
    ? []
    : [`${path}: ${format(then)} became ${format(now)}`];
}

function lostItems(then: unknown[], now: unknown[], path: string): string[] {
  const byId = new Map(now.filter(hasId).map(item => [item.id, item]));
  if (then.length !== now.length && !then.every(hasId)) {
    return [`${path}: ${then.length} items became ${now.length}`];
  }
  return then.flatMap((item, index) =>
    hasId(item)
      ? findLostData(item, byId.get(item.id), `${path}[${item.id}]`)
      : findLostData(item, now[index], `${path}[${index}]`),
  );
}

function hasId(item: unknown): item is { id: string } {
  return isObject(item) && typeof item.id === 'string';
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function format(value: unknown): string {
  return value === undefined ? 'nothing' : JSON.stringify(value).slice(0, 200);
}
