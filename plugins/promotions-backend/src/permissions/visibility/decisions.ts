import { Decision } from '@promotions/backstage-plugin-promotions-common';

/** Yields every decision nested in a value. */
export function* decisionsIn(value: unknown): Generator<Decision> {
  if (typeof value !== 'object' || value === null) {
    return;
  }
  if (!Array.isArray(value) && isDecision(value)) {
    yield value;
    yield* value.with ?? [];
    return;
  }
  for (const part of Object.values(value)) {
    yield* decisionsIn(part);
  }
}

/** Returns a copy of a value with every nested decision mapped. */
export function mapDecisions<T>(
  value: T,
  map: (decision: Decision) => Decision,
): T {
  const visit = (part: unknown): unknown => {
    if (typeof part !== 'object' || part === null) {
      return part;
    }
    if (Array.isArray(part)) {
      return part.map(visit);
    }
    return isDecision(part)
      ? map(part)
      : Object.fromEntries(
          Object.entries(part).map(([key, item]) => [key, visit(item)]),
        );
  };
  return visit(value) as T;
}

function isDecision(value: object): value is Decision {
  const { verdict, requirements } = value as Partial<Decision>;
  return typeof verdict === 'string' && Array.isArray(requirements);
}
