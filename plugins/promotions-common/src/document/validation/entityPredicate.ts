import { createZodV4FilterPredicateSchema } from '@backstage/filter-predicates';
import { STORED_PATHS } from './storedPaths';

/** A catalog filter predicate over the stored fields of an entity. */
export const entityPredicate = createZodV4FilterPredicateSchema()
  .superRefine(
    (predicate, context) => {
      const message =
        typeof predicate === 'object'
          ? predicateProblem(predicate)
          : 'must be an object, such as `{ kind: Component }`';
      if (message) {
        // Replaces the "Invalid input" of Backstage's schema.
        context.issues.length = 0;
        context.addIssue({ code: 'custom', message });
      }
    },
    { when: () => true },
  )
  .optional();

/**
 * Validates an entity predicate. A field that is not stored would never match,
 * and under `$not` would select every entity.
 */
function predicateProblem(predicate: unknown): string | undefined {
  if (typeof predicate !== 'object' || predicate === null) {
    return undefined;
  }
  for (const [key, value] of Object.entries(predicate)) {
    if (key === '$all' || key === '$any' || key === '$not') {
      const problem = [value].flat().map(predicateProblem).find(Boolean);
      if (problem) {
        return problem;
      }
    } else if (!isStoredPath(key)) {
      return `cannot select by ${key}. Available fields: ${STORED_PATHS.join(
        ', ',
      )}`;
    }
  }
  return undefined;
}

/** Whether a filter on this path can match a stored entity. */
function isStoredPath(path: string): boolean {
  return STORED_PATHS.some(
    stored => path === stored || path.startsWith(`${stored}.`),
  );
}
