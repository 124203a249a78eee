import {
  PipelineSnapshot,
  mainOrigins,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withArrival } from './arrivals';
import { withLateCommits } from './releaseCommits';
import { withoutPromotionState, withStageChecks } from './handOver';

/**
 * Makes the records of each external stage follow its targets. The other rules
 * then find an ordinary release there, which only lacks a promotion.
 */
export function trackExternalStages<S extends PipelineSnapshot>(
  snapshot: S,
  now: Date,
): S {
  let next = snapshot;
  for (const stage of snapshot.pipeline.stages.filter(it => it.external)) {
    next = withoutPromotionState(next, stage);
    for (const origin of mainOrigins(stage.freight)) {
      next = withArrival(next, { stage, origin }, now);
    }
    next = withStageChecks(withLateCommits(next, stage), stage);
  }
  return next;
}
