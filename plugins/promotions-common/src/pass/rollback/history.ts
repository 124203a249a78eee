import { snapshotIndex } from '../../rules/decision/SnapshotIndex';
import {
  CurrentFreight,
  ENGINE_ACTOR,
  PipelineSnapshot,
  Promotion,
  Stage,
} from '../../model';
import { isRollbackPromotion } from '../../rules/rollbackMarks';
import { supersededBy } from '../../execution/steps/superseding';
import { compareInstants, compareText } from '../../lib/time/instant';
import { freightById } from '../../rules/decision/lists';

/** Whether the promotion carries freight of the entry's origin. */
export function touches(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  { origin }: CurrentFreight,
): boolean {
  // A partial snapshot omits only members of sets that no longer matter.
  const freight = freightById(snapshot.freight);
  return promotion.freight.some(id => freight.get(id)?.origin === origin);
}

/**
 * Returns the promotions that ended without success after they may have changed
 * the stage, and that no later one has made up for. Newest first.
 */
export function interruptedPromotions(
  snapshot: PipelineSnapshot,
  stage: Stage,
): Promotion[] {
  const promotions = newestFirst(snapshot, stage);
  return promotions.filter(
    (promotion, position) =>
      promotion.desiredState !== undefined &&
      snapshot.current.some(
        entry =>
          entry.stage === stage.name &&
          touches(snapshot, promotion, entry) &&
          !hasEnteredAfter(entry, promotion) &&
          !promotions
            .slice(0, position)
            .some(
              later =>
                later.phase === 'Succeeded' && touches(snapshot, later, entry),
            ),
      ),
  );
}

/** Like {@link interruptedPromotions}, for origins with no current freight. */
export function interruptedFirstPromotions(
  snapshot: PipelineSnapshot,
  stage: Stage,
): Promotion[] {
  const entries = snapshot.current.filter(it => it.stage === stage.name);
  return newestFirst(snapshot, stage).filter(
    promotion =>
      promotion.desiredState !== undefined &&
      !entries.some(entry => touches(snapshot, promotion, entry)),
  );
}

/**
 * Returns the stage's last rollback, if nothing has been released since. One
 * that a user aborted counts, so that it is not repeated.
 *
 * @param entries - Limits the search to their origins.
 */
export function lastRollback(
  snapshot: PipelineSnapshot,
  stage: Stage,
  entries: CurrentFreight[],
): Promotion | undefined {
  const last = newestFirst(snapshot, stage).find(
    promotion =>
      entries.some(entry => touches(snapshot, promotion, entry)) &&
      (promotion.phase === 'Succeeded' ||
        promotion.desiredState !== undefined ||
        isRollbackAttempt(promotion)),
  );
  return last &&
    isRollbackPromotion(last) &&
    !entries.some(entry => hasEnteredAfter(entry, last))
    ? last
    : undefined;
}

/** When the stage last finished being changed. */
export function lastSuccessAt(
  snapshot: PipelineSnapshot,
  stage: Stage,
): string | undefined {
  return newestFirst(snapshot, stage).find(({ phase }) => phase === 'Succeeded')
    ?.finishedAt;
}

function isRollbackAttempt(promotion: Promotion): boolean {
  const isWithdrawn =
    promotion.abortRequestedBy === ENGINE_ACTOR ||
    supersededBy(promotion) !== undefined;
  return promotion.rollbackOf === undefined
    ? isRollbackPromotion(promotion) && promotion.startedAt !== undefined
    : !isWithdrawn;
}

/** Also covers freight that a deployment event brought, without a promotion. */
function hasEnteredAfter(entry: CurrentFreight, promotion: Promotion): boolean {
  return (
    entry.promotionId !== promotion.id &&
    promotion.finishedAt !== undefined &&
    compareInstants(entry.since, promotion.finishedAt) > 0
  );
}

/** Start order can differ from creation order. */
function newestFirst(snapshot: PipelineSnapshot, stage: Stage): Promotion[] {
  const at = ({ startedAt, createdAt }: Promotion) => startedAt ?? createdAt;
  return [...snapshotIndex(snapshot).promotions(stage.name)].sort(
    (a, b) => compareInstants(at(b), at(a)) || compareText(b.id, a.id),
  );
}
