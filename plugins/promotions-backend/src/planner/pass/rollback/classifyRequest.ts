import {
  yieldsTo,
  yieldsToRollback,
  PipelineSnapshot,
  returnsTo,
  classifyPromotion,
  PromotionClass,
  PromotionGoal,
  ReplaceableVersions,
  desiredStateViews,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { findUnfinished } from './findWayBack';

/** Applies {@link classifyPromotion} to a stage of a snapshot. */
export function classifyRequest(
  snapshot: PipelineSnapshot,
  stage: Stage,
  members: FreightWithStatus[],
  goal: PromotionGoal,
): PromotionClass {
  const { name } = stage;
  const desired = desiredStateViews(snapshot, stage);
  const promotion = snapshot.promotions.find(
    it => it.stage === name && it.phase === 'Running',
  );
  // Only a requested rollback replaces a promotion that failed after landing, so
  // other requests skip this search.
  const [failedAfterLanding] =
    goal.kind === 'rollBack' ? findUnfinished(snapshot, stage) : [];
  // After the database was restored from a backup, git can have the commit of a
  // promotion that the database does not know.
  const lost = (desired ?? []).filter(it => it.change?.claimedPromotion);
  const yields = goal.kind === 'rollBack' ? yieldsToRollback : yieldsTo;
  const versions: ReplaceableVersions = {
    name,
    current: snapshot.current.filter(entry => entry.stage === name),
    desired,
    unverified: members
      .filter(member => returnsTo(snapshot, name, member))
      .map(({ id }) => id),
    promotion,
    proposed:
      promotion && yields(snapshot, promotion, ...members)
        ? promotion.freight
        : [],
    unfinished: [failedAfterLanding, ...lost].flatMap(it => it?.freight ?? []),
  };
  const freightById = new Map(snapshot.freight.map(it => [it.id, it]));
  return classifyPromotion(versions, members, goal, freightById);
}
