import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  keyOf,
  StageWatch,
  stageWatches,
} from '../../database/conditions/stageWatches';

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
