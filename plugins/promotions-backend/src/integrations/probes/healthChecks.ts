import {
  ConditionWatch,
  Pipeline,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredChecks,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { keyOf } from '../../engine/healthChecks';
import { StageHealthChecks } from '../../database/Store';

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
  checks: ReadonlyArray<Pick<StageHealthChecks, 'stage' | 'healthChecks'>>,
): StageWatch[] {
  return pipeline.stages.flatMap(declared => {
    const { name: stage, conditions, targets } = declared;
    const byKey = new Map<string, StageWatch>();
    const registered = checks.flatMap(it =>
      it.stage === stage ? it.healthChecks : [],
    );
    const early = registered.some(({ blocking }) => blocking)
      ? []
      : earlyWatches(pipeline, declared);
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

/** Until a promotion has registered its health checks, the document names them. */
function earlyWatches({ name }: Pipeline, stage: Stage): ConditionWatch[] {
  const isNeedless =
    stage.targets.length === 0 ||
    stage.conditions.some(({ uses }) => uses === 'argocd');
  const checks = isNeedless
    ? []
    : declaredChecks(stage, { pipeline: { name } });
  return checks?.flatMap(it => (it.isSelfContained ? it.watch : [])) ?? [];
}

/** The watches of the stored document and of the current freight. */
export function currentWatches({
  current,
  pipeline,
}: Pick<PipelineSnapshot, 'current' | 'pipeline'>): StageWatch[] {
  const checks = [...current]
    .sort((a, b) => Date.parse(a.since) - Date.parse(b.since))
    .map(({ stage, healthChecks = [] }) => ({ stage, healthChecks }));
  return stageWatches(pipeline, checks);
}

/**
 * Whether the condition is still watched with the same `askedBy`, even if its
 * settings have changed.
 */
export function isStillWatched(
  snapshot: Pick<PipelineSnapshot, 'current' | 'pipeline'>,
  stageWatch: StageWatch,
): boolean {
  return currentWatches(snapshot).some(
    ({ stage, watch, askedBy }) =>
      stage === stageWatch.stage &&
      askedBy === stageWatch.askedBy &&
      keyOf(watch) === keyOf(stageWatch.watch),
  );
}
