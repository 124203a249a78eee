import {
  Entity,
  RELATION_OWNED_BY,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { fleetEnvironment } from '../environments/fleetEnvironment';
import { FreezeSelection, Stage } from '../model';

/** Thousands of entities are looked for among thousands of references. */
const sets = new WeakMap<string[], Set<string>>();

function has(refs: string[], ref: string): boolean {
  const set = sets.get(refs) ?? new Set(refs);
  sets.set(refs, set);
  return set.has(ref);
}

/** Whether the entity, as it is stored, is chosen itself or by an owner. */
export function selectsEntity(
  selection: FreezeSelection | undefined,
  entity: Record<string, unknown>,
): boolean {
  if (!selection?.entityRefs && !selection?.owners) {
    return true;
  }
  const { entityRefs = [], owners = [] } = selection;
  const stored = entity as Entity;
  return (
    has(entityRefs, stringifyEntityRef(stored)) ||
    (stored.relations ?? []).some(
      ({ type, targetRef }) =>
        type === RELATION_OWNED_BY && owners.includes(targetRef),
    )
  );
}

/** Whether the stage is in one of the chosen columns of the fleet. */
export function selectsStage(
  selection: FreezeSelection | undefined,
  stage: Pick<Stage, 'name' | 'environment'>,
): boolean {
  return selection?.environments?.includes(fleetEnvironment(stage)) ?? true;
}
