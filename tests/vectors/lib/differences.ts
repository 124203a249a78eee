/**
 * Lists the differences from the expected value. Objects may have additional
 * keys; all other values must be equal.
 */
export function differences(
  expected: unknown,
  actual: unknown,
  path = '',
): string[] {
  if (isMap(expected) && isMap(actual)) {
    return Object.entries(expected)
      .filter(([, value]) => value !== undefined)
      .flatMap(([key, value]) =>
        differences(value, actual[key], path ? `${path}.${key}` : key),
      );
  }
  const [wanted, got] = [canonical(expected), canonical(actual)];
  return wanted === got ? [] : [`${path} is ${got}, not ${wanted}`];
}

function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Canonical JSON with sorted keys. */
function canonical(value: unknown): string {
  return (
    JSON.stringify(value, (_key, item: unknown) =>
      isMap(item)
        ? Object.fromEntries(
            Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)),
          )
        : item,
    ) ?? 'nothing'
  );
}
