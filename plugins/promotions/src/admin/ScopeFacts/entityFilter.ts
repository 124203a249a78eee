import { JsonObject, JsonValue } from '@backstage/types';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/pages';

/** A catalog filter predicate. Undefined matches all entities. */
export type Predicate = JsonValue | undefined;

export const FILTER_PATHS = {
  name: 'metadata.name',
  owner: 'spec.owner',
  system: 'spec.system',
  type: 'spec.type',
  lifecycle: 'spec.lifecycle',
  tag: 'metadata.tags',
};

export const FILTER_FIELDS = Object.keys(FILTER_PATHS) as Array<
  keyof typeof FILTER_PATHS
>;

/** Form state of a component filter on one field. */
export interface FilterForm {
  by: keyof typeof FILTER_PATHS | 'none' | 'kept';
  values: string;
  /** The original filter, if the form cannot represent it. */
  kept?: Predicate;
}

export function toFilterForm(predicate: Predicate): FilterForm {
  if (predicate === undefined) {
    return { by: 'none', values: '' };
  }
  const values = stringsIn(predicate).join(', ');
  return (
    FILTER_FIELDS.map(by => ({ by, values })).find(
      form => JSON.stringify(toPredicate(form)) === JSON.stringify(predicate),
    ) ?? { by: 'kept', values: '', kept: predicate }
  );
}

export function toPredicate({ by, values, kept }: FilterForm): Predicate {
  if (by === 'none' || by === 'kept') {
    return by === 'kept' ? kept : undefined;
  }
  const terms = values.split(/[\s,]+/).filter(Boolean);
  return by === 'tag'
    ? { $any: terms.map(tag => ({ [FILTER_PATHS.tag]: { $contains: tag } })) }
    : { [FILTER_PATHS[by]]: { $in: terms } };
}

/** Splits a predicate into filters that must all match. */
export function toFilterForms(predicate: Predicate): FilterForm[] {
  return clausesOf(predicate).map(
    clause =>
      [clause, ...synonymsOf(clause)]
        .map(toFilterForm)
        .find(({ by }) => by !== 'kept') ?? toFilterForm(clause),
  );
}

export function allOf(filters: FilterForm[]): Predicate {
  const clauses = filters.map(toPredicate).filter(item => item !== undefined);
  return clauses.length > 1 ? { $all: clauses } : clauses[0];
}

/** Flattens the conjunctions of a predicate. Each clause has one key. */
export function clausesOf(predicate: Predicate): JsonObject[] {
  return Object.entries(isRecord(predicate) ? predicate : {}).flatMap(
    ([key, value]) =>
      key === '$all' && Array.isArray(value)
        ? value.flatMap(clausesOf)
        : [{ [key]: value }],
  );
}

/** Rewrites a clause about one value as a clause about a list of one. */
function synonymsOf(clause: JsonObject): JsonObject[] {
  const [[path, value]] = Object.entries(clause);
  return [
    { $any: [clause] },
    ...(typeof value === 'string' ? [{ [path]: { $in: [value] } }] : []),
  ];
}

function stringsIn(value: unknown): string[] {
  return typeof value === 'string'
    ? [value]
    : Object.values(value ?? {}).flatMap(stringsIn);
}
