import {
  FilterPredicate,
  filterPredicateToFilterFunction,
} from '@backstage/filter-predicates';

/** Predicate over the stored fields of an entity. */
export type EntityFilter = (entity: Record<string, unknown>) => boolean;

/**
 * Converts a catalog filter predicate to a function. Without a predicate, every
 * entity matches.
 */
export function toEntityFilter(
  predicate: FilterPredicate | undefined,
): EntityFilter {
  return predicate === undefined
    ? () => true
    : filterPredicateToFilterFunction(predicate);
}
