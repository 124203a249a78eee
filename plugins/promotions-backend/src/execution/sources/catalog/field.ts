/** Top-level entity fields that can be read. */
const ROOTS = new Set(['apiVersion', 'kind', 'metadata', 'spec']);

/** Whether the text is a valid path into an entity. */
export function isField(path: string): boolean {
  const keys = path.split('.');
  return ROOTS.has(keys[0]) && keys.every(key => key !== '');
}

/**
 * Returns the value at the path. Keys may contain dots, as annotations and
 * labels do; the longest matching key wins.
 */
export function fieldOf(entity: object, path: string): unknown {
  let value: unknown = entity;
  let rest = path.split('.');
  while (rest.length > 0) {
    if (typeof value !== 'object' || value === null) {
      return undefined;
    }
    let length = rest.length;
    while (
      length > 0 &&
      !Object.hasOwn(value, rest.slice(0, length).join('.'))
    ) {
      length--;
    }
    if (length === 0) {
      return undefined;
    }
    const key = rest.slice(0, length).join('.');
    value = (value as Record<string, unknown>)[key];
    rest = rest.slice(length);
  }
  return value ?? undefined;
}

/** Returns strings unchanged, and other values as JSON. */
export function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
