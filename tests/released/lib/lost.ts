import { isDeepStrictEqual } from 'node:util';

/**
 * Lists the data that a response has lost, with paths. New fields are allowed,
 * and so are new items in lists whose items have an ID.
 */
export function lost(then: unknown, now: unknown, place = ''): string[] {
  if (Array.isArray(then) && Array.isArray(now)) {
    return lostItems(then, now, place);
  }
  if (isObject(then) && isObject(now)) {
    return Object.entries(then).flatMap(([key, value]) =>
      lost(value, now[key], place ? `${place}.${key}` : key),
    );
  }
  return isDeepStrictEqual(then, now)
    ? []
    : [`${place}: ${tell(then)} became ${tell(now)}`];
}

function lostItems(then: unknown[], now: unknown[], place: string): string[] {
  const known = new Map(now.filter(hasId).map(item => [item.id, item]));
  if (then.length !== now.length && !then.every(hasId)) {
    return [`${place}: ${then.length} items became ${now.length}`];
  }
  return then.flatMap((item, index) =>
    hasId(item)
      ? lost(item, known.get(item.id), `${place}[${item.id}]`)
      : lost(item, now[index], `${place}[${index}]`),
  );
}

function hasId(item: unknown): item is { id: string } {
  return isObject(item) && typeof item.id === 'string';
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function tell(value: unknown): string {
  return value === undefined ? 'nothing' : JSON.stringify(value).slice(0, 200);
}
