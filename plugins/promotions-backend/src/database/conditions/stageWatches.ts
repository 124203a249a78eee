import {
  ConditionWatch,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { earlyWatches } from '@promotions/backstage-plugin-promotions-common/internal';

export interface StageWatch {
  stage: string;
  watch: ConditionWatch;
  /**
   * `probe` if the document declares it. `step` if a step registered it, which
   * lasts while its freight is in the stage.
   */
  askedBy: 'probe' | 'step';
}

/**
 * The watches of all stages of a pipeline, one per condition. The document
 * takes precedence over steps, and later steps over earlier ones.
 */
export function stageWatches(
  pipeline: Pipeline,
  checks: ReadonlyArray<{ stage: string; healthChecks: ConditionWatch[] }>,
): StageWatch[] {
  return pipeline.stages.flatMap(declared => {
    const { name: stage, conditions, targets } = declared;
    const byKey = new Map<string, StageWatch>();
    const registered = checks.flatMap(it =>
      it.stage === stage ? it.healthChecks : [],
    );
    const early = earlyWatches(pipeline.name, declared, registered);
    for (const watch of [...early, ...registered]) {
      byKey.set(keyOf(watch), { stage, watch, askedBy: 'step' });
    }
    for (const watch of conditions) {
      byKey.set(keyOf(watch), { stage, watch, askedBy: 'probe' });
    }
    return [...byKey.values()].filter(
      ({ watch }) =>
        watch.target === undefined ||
        targets.some(({ name }) => name === watch.target),
    );
  });
}

/** Within a stage, a condition is identified by its type and target. */
export function keyOf({
  type,
  target,
}: Pick<ConditionWatch, 'type' | 'target'>): string {
  return JSON.stringify([type, target]);
}
