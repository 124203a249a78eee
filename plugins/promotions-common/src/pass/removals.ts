import { GIT_STEP } from '../document/gitSteps';
import { WATCHING_STEPS } from '../execution/steps/superseding';
import { toInstant, toMillis } from '../lib/time/instant';
import { CompleteSnapshot, ENGINE_ACTOR, Promotion } from '../model';
import { describeRemoval, PIPELINE_ARCHIVED } from '../rules/decision';
import { isRollbackPromotion } from '../rules/rollbackMarks';
import { applyToSnapshot, noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { planMergeBlocks } from './mergeBlocks';
import type { Pass } from './planPass';
import { hasPromotionEnded } from './state';
import { stopPromotion } from './stopPromotion';

/** How long the work of an archived pipeline waits for it to be renamed or restored. */
const ARCHIVED_WAIT_MS = 15 * 60_000;

/**
 * Ends the promotions of stages that a valid document has removed.
 *
 * @param cause - ends those of every stage
 */
export function planRemovals(
  context: Pick<PassContext, 'snapshot' | 'now'>,
  cause?: string,
): PassChanges {
  const changes = noChanges();
  const { snapshot } = context;
  for (const promotion of snapshot.promotions) {
    const message =
      !hasPromotionEnded(promotion) &&
      !promotion.abortRequestedBy &&
      (cause ?? describeRemoval(snapshot.pipeline, promotion));
    if (message && !mustContinue(snapshot, promotion)) {
      stopPromotion(context, changes, promotion, {
        abortRequestedBy: ENGINE_ACTOR,
        message,
      });
    }
  }
  return changes;
}

/** The whole pass of an archived pipeline: its work waits for a while, and then ends. */
export function planArchived<S extends CompleteSnapshot>(
  snapshot: S,
  archivedAt: string,
  now: Date,
): Pass<S> {
  const dueAt = toMillis(archivedAt) + ARCHIVED_WAIT_MS;
  const isWaiting =
    now.getTime() < dueAt && !snapshot.promotions.every(hasPromotionEnded);
  const changes = isWaiting
    ? noChanges()
    : planRemovals({ snapshot, now }, PIPELINE_ARCHIVED);
  return {
    changes,
    snapshot: planMergeBlocks(applyToSnapshot(snapshot, changes), now).snapshot,
    wakeAt: isWaiting ? toInstant(dueAt) : null,
    waits: [],
    asks: [],
    questions: [],
  };
}

/** A started rollback finishes. So does a step that applies what has landed, such as a sync. */
function mustContinue(
  { activeSteps }: CompleteSnapshot,
  promotion: Promotion,
): boolean {
  const { id, phase, landing } = promotion;
  const isApplying =
    landing !== undefined &&
    landing.state !== 'partial' &&
    activeSteps.some(
      ({ work, state, uses, waitingFor }) =>
        work.id === id &&
        state === 'Running' &&
        !waitingFor &&
        uses !== GIT_STEP.push &&
        !WATCHING_STEPS.includes(uses),
    );
  return phase === 'Running' && (isRollbackPromotion(promotion) || isApplying);
}
