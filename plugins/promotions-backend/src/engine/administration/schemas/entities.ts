import { createZodV4FilterPredicateSchema } from '@backstage/filter-predicates';
import { predicateProblem } from './entityFilter';

/** A catalog filter predicate over the stored fields of an entity. */
export const entities = createZodV4FilterPredicateSchema()
  .superRefine((predicate, context) => {
    const message =
      typeof predicate === 'object'
        ? predicateProblem(predicate)
        : 'must be an object, such as `{ kind: Component }`';
    if (message) {
      context.addIssue({ code: 'custom', message });
    }
  })
  .optional();
