import { ConditionWatch } from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { keyOf } from '../database/conditions/stageWatches';

/**
 * Merges the health checks of a successful task into those of its freight in
 * the stage. An added check replaces an existing one for the same condition.
 */
export function checksWith(
  { current }: Pick<PipelineSnapshot, 'current'>,
  { stage, freight }: { stage: string; freight: string },
  added: ConditionWatch[],
): ConditionWatch[] {
  const entry = current.find(
    existing => existing.stage === stage && existing.freight === freight,
  );
  const keys = new Set(added.map(keyOf));
  const retained = (entry?.healthChecks ?? []).filter(
    check => !keys.has(keyOf(check)),
  );
  return [...retained, ...added];
}

/**
 * Whether a watch with `until` can stop: the condition has reached that status,
 * or now refers to another resource.
 */
export function isOver(
  { conditions }: Pick<PipelineSnapshot, 'conditions'>,
  { stage, watch }: { stage: string; watch: ConditionWatch },
): boolean {
  const existing = conditions.find(
    condition => condition.stage === stage && keyOf(condition) === keyOf(watch),
  );
  return (
    watch.until !== undefined &&
    existing !== undefined &&
    (existing.status === watch.until ||
      (watch.about !== undefined && existing.url !== watch.about))
  );
}

/**
 * Whether the watched resource itself has reached `until`. Unlike
 * {@link isOver}, this is false if the condition has moved on to another one.
 */
export function hasResolved(
  { conditions }: Pick<PipelineSnapshot, 'conditions'>,
  { stage, watch }: { stage: string; watch: ConditionWatch },
): boolean {
  const own = conditions.filter(
    ({ url }) => watch.about === undefined || url === watch.about,
  );
  return isOver({ conditions: own }, { stage, watch });
}

/**
 * Returns the health checks after a successful promotion: those that its steps
 * requested, and the unfinished `until` watches of the previous promotion.
 */
export function checksAfter(
  snapshot: Pick<PipelineSnapshot, 'conditions' | 'current'>,
  { stage, origin }: { stage: string; origin: string },
  requested: ConditionWatch[],
): ConditionWatch[] {
  const keys = new Set(requested.map(keyOf));
  const before = snapshot.current
    .filter(entry => entry.stage === stage && entry.origin === origin)
    .flatMap(({ healthChecks = [] }) => healthChecks);
  return [
    ...before.filter(
      watch =>
        watch.until !== undefined &&
        !keys.has(keyOf(watch)) &&
        !isOver(snapshot, { stage, watch }),
    ),
    ...requested,
  ];
}
