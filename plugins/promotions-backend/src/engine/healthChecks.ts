import { ConditionWatch } from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/engine';

/**
 * What is watched, from the success of a task on, for as long as its freight
 * is in the stage: beside what is watched already, and in place of that for
 * the same conditions.
 */
export function checksWith(
  { current }: Pick<PipelineSnapshot, 'current'>,
  { stage, freight }: { stage: string; freight: string },
  added: ConditionWatch[],
): ConditionWatch[] {
  const entry = current.find(
    known => known.stage === stage && known.freight === freight,
  );
  const keys = new Set(added.map(keyOf));
  const kept = (entry?.healthChecks ?? []).filter(
    check => !keys.has(keyOf(check)),
  );
  return [...kept, ...added];
}

/**
 * Whether a condition that is watched until something has happened need not be
 * asked any more: it has, or the condition tells of something else by now.
 */
export function isOver(
  { conditions }: Pick<PipelineSnapshot, 'conditions'>,
  { stage, watch }: { stage: string; watch: ConditionWatch },
): boolean {
  const known = conditions.find(
    condition => condition.stage === stage && keyOf(condition) === keyOf(watch),
  );
  return (
    watch.until !== undefined &&
    known !== undefined &&
    (known.status === watch.until ||
      (watch.about !== undefined && known.url !== watch.about))
  );
}

/**
 * Whether the watched thing itself is known to have reached `until`. Unlike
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
 * What is watched once a promotion has succeeded: what its steps ask for, and
 * what is not over of that which those of the promotion before it asked for.
 */
export function checksAfter(
  snapshot: Pick<PipelineSnapshot, 'conditions' | 'current'>,
  { stage, origin }: { stage: string; origin: string },
  asked: ConditionWatch[],
): ConditionWatch[] {
  const keys = new Set(asked.map(keyOf));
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
    ...asked,
  ];
}

/** Of a stage, a condition is known by its type and target. */
export function keyOf({
  type,
  target,
}: Pick<ConditionWatch, 'type' | 'target'>): string {
  return JSON.stringify([type, target]);
}
