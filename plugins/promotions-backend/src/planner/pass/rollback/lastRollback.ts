import {
  hasEnteredAfter,
  hasOrigin,
  newestStartedFirst,
  supersededBy,
  ENGINE_ACTOR,
  PipelineSnapshot,
  snapshotIndex,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import type { RollbackCase } from './cases';

/**
 * Returns the stage's last rollback, if nothing has been released since. One
 * that a user aborted counts, so that it is not repeated.
 *
 * @param entries - Limits the search to their origins.
 * @param since - A request that a user withdrew counts only after this time.
 */
export function lastRollback(
  snapshot: PipelineSnapshot,
  stage: Stage,
  entries: CurrentFreight[],
  since = '',
): Promotion | undefined {
  const last = [...snapshotIndex(snapshot).promotions(stage.name)]
    .sort(newestStartedFirst)
    .find(
      promotion =>
        entries.some(entry =>
          hasOrigin(snapshot, promotion.freight, entry.origin),
        ) &&
        (promotion.phase === 'Succeeded' ||
          promotion.desiredState !== undefined ||
          isRollbackAttempt(promotion, since)),
    );
  return last &&
    isRollbackPromotion(last) &&
    !entries.some(entry => hasEnteredAfter(entry, last))
    ? last
    : undefined;
}

/** Returns the rollback that has already answered an incident, successfully or not. */
export function findEarlierRollback(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { entries, evidence }: RollbackCase,
): Promotion | undefined {
  // Health belongs to the whole stage, so a rollback of any origin answers it.
  return lastRollback(
    snapshot,
    stage,
    evidence.cause === 'health'
      ? snapshot.current.filter(entry => entry.stage === stage.name)
      : entries,
    evidence.since,
  );
}

function isRollbackAttempt(promotion: Promotion, since: string): boolean {
  const {
    abortRequestedBy,
    rollbackOf,
    startedAt,
    finishedAt = '',
  } = promotion;
  const isByPerson =
    abortRequestedBy !== ENGINE_ACTOR && supersededBy(promotion) === undefined;
  if (rollbackOf !== undefined) {
    return isByPerson;
  }
  return (
    isRollbackPromotion(promotion) &&
    (startedAt !== undefined || (isByPerson && finishedAt > since))
  );
}
