import {
  Entity,
  getCompoundEntityRef,
  parseEntityRef,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { FilterPredicate } from '@backstage/filter-predicates';
import { FreezeScope } from '../../model';
import { toEntityFilter } from '../../model/entityFilter';
import { withOwnerSpelling } from './ownerSpelling';

/**
 * Returns the references that a pipeline's entity had before it was renamed.
 */
export function formerRefsOf(entity: Record<string, unknown>): string[] {
  return (entity.formerRefs as string[] | undefined) ?? [];
}

/**
 * Makes a configured rule name the entity by its current name too. Stored rules
 * are rewritten by the rename itself. Returns the same object if nothing changes.
 */
export function withFormerNames<
  T extends Pick<FreezeScope, 'entities' | 'selection'> & { source?: string },
>(rule: T, entity: Record<string, unknown>): T {
  return rule.source === 'configuration'
    ? formerRefsOf(entity).reduce(
        (result, ref) => followRename(result, ref, entity, false),
        rule,
      )
    : rule;
}

/**
 * Replaces an entity's former name in a rule that names it, whether to include
 * or exclude it. Returns the same object if nothing changes.
 *
 * @param isNameShared - whether an entity of another kind or namespace has the
 * former or the new name. The rename must not change which rules apply to it.
 */
export function followRename<
  T extends Pick<FreezeScope, 'entities' | 'selection'>,
>(
  rule: T,
  formerRef: string,
  entity: Record<string, unknown>,
  isNameShared: boolean,
): T {
  const currentRef = stringifyEntityRef(entity as Entity);
  if (currentRef === formerRef) {
    return rule;
  }
  const { selection } = rule;
  const entities = renameInFilter(
    rule.entities,
    formerRef,
    entity as Entity,
    isNameShared,
  );
  const renamed = entities === rule.entities ? rule : { ...rule, entities };
  if (!selection?.entityRefs?.includes(formerRef)) {
    return renamed;
  }
  const entityRefs = selection.entityRefs.map(ref =>
    ref === formerRef ? currentRef : ref,
  );
  return {
    ...renamed,
    selection: { ...selection, entityRefs: [...new Set(entityRefs)] },
  };
}

function renameInFilter(
  predicate: unknown,
  formerRef: string,
  entity: Entity,
  isNameShared: boolean,
): unknown {
  const from = parseEntityRef(formerRef);
  const to = getCompoundEntityRef(entity);
  const renamed = replace(predicate, 'metadata.name', from.name, () => [
    to.name,
  ]);
  const matches = toEntityFilter(
    withOwnerSpelling(predicate, entity) as FilterPredicate | undefined,
  );
  const { kind, ...name } = from;
  const before = { ...entity, kind, metadata: { ...entity.metadata, ...name } };
  // Rewrite the rule only if it names the entity, and the rename changes whether it matches.
  // That excludes rules for a whole namespace or kind, and rules for another entity of that
  // name.
  if (
    !renamed.isFound ||
    matches(before) === matches(entity as Record<string, unknown>)
  ) {
    return predicate;
  }
  if (isNameShared) {
    const exact = {
      kind: to.kind,
      'metadata.namespace': to.namespace,
      'metadata.name': to.name,
    };
    return matches(before)
      ? { $any: [predicate, exact] }
      : { $all: [predicate, { $not: exact }] };
  }
  const widen = (filter: unknown, path: string, key: 'kind' | 'namespace') =>
    replace(filter, path, from[key], former => [former, to[key]]).result;
  return widen(
    widen(renamed.result, 'metadata.namespace', 'namespace'),
    'kind',
    'kind',
  );
}

/** Replaces a value of a field in a filter predicate, which ignores case. */
function replace(
  predicate: unknown,
  path: string,
  former: string,
  replacement: (written: string) => string[],
): { result: unknown; isFound: boolean } {
  let isFound = false;
  const valuesFor = (value: unknown): unknown[] => {
    if (typeof value !== 'string' || value.toLowerCase() !== former) {
      return [value];
    }
    isFound = true;
    const [first, ...rest] = replacement(value);
    return [first, ...rest.filter(other => other.toLowerCase() !== former)];
  };
  const rewrite = (value: unknown, isField: boolean): unknown => {
    if (Array.isArray(value)) {
      return isField
        ? [...new Set(value.flatMap(valuesFor))]
        : value.map(item => rewrite(item, false));
    }
    if (typeof value !== 'object' || value === null) {
      const values = isField ? valuesFor(value) : [value];
      return values.length > 1 ? { $in: values } : values[0];
    }
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        key,
        rewrite(item, key.toLowerCase() === (isField ? '$in' : path)),
      ]),
    );
  };
  const result = rewrite(predicate, false);
  return { result, isFound };
}
