import {
  findAwaitedPullRequests,
  supersededBy,
  PipelineSnapshot,
  stoppingObjection,
  markOf,
  markedBy,
  withMark,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { hasPromotionEnded } from '../state/work';

/**
 * Lists what a new promotion does to other versions and promotions. A rollback
 * that has to wait stops them when it starts.
 *
 * @param snapshots - before the request, and after the pass that follows it
 */
export function listSideEffects(
  { before, after }: Record<'before' | 'after', PipelineSnapshot>,
  promotion: Promotion,
) {
  const marks = markedBy(promotion);
  const started = withMark(before, marks, promotion.stage, markOf(promotion));
  const stops = before.promotions
    .filter(it => it.stage !== promotion.stage && !hasPromotionEnded(it))
    .filter(it => !it.abortRequestedBy && stoppingObjection(started, it))
    .map(it => ({
      promotionId: it.id,
      stage: it.stage,
      freight: it.freight,
      pullRequest: findAwaitedPullRequests(before.conditions, it).at(0)?.url,
    }));
  const replaced = after.promotions.find(
    it => it.phase === 'Running' && supersededBy(it) === promotion.id,
  );
  const listHolds = ({ holds }: PipelineSnapshot) =>
    holds.filter(it => it.stage === promotion.stage);
  const pauses = listHolds(after).length > listHolds(before).length;
  return {
    ...(pauses && { pauses }),
    ...(marks.length > 0 && { marks }),
    ...(stops.length > 0 && { stops }),
    ...(replaced && { supersedes: replaced.id }),
  };
}
