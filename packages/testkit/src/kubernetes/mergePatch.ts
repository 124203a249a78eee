import { isDeepStrictEqual } from 'node:util';

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns a JSON merge patch (RFC 7386), or undefined if the values are equal. */
export function createPatch(before: unknown, after: unknown): unknown {
  if (isDeepStrictEqual(before, after)) {
    return undefined;
  }
  if (!isRecord(before) || !isRecord(after)) {
    return after ?? null;
  }
  return Object.fromEntries(
    Object.keys({ ...before, ...after })
      .map(key => [key, createPatch(before[key], after[key])])
      .filter(([, patch]) => patch !== undefined),
  );
}

/** Applies a JSON merge patch to a copy. */
export function applyPatch<T>(before: T | undefined, patch: unknown): T {
  if (!isRecord(patch)) {
    return patch as T;
  }
  const result: Record<string, unknown> = isRecord(before) ? { ...before } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) {
      delete result[key];
    } else {
      result[key] = applyPatch(result[key], value);
    }
  }
  return result as T;
}
