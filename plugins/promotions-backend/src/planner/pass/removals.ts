import {
  GIT_STEP,
  WATCHING_STEPS,
  PipelineSnapshot,
  ENGINE_ACTOR,
  describeRemoval,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { hasPromotionEnded } from './state/work';
import { stopPromotion } from './stopPromotion';

/** Ends the promotions of stages that a valid document has removed. */
export function planRemovals(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot } = context;
  for (const promotion of snapshot.promotions) {
    const message =
      !hasPromotionEnded(promotion) &&
      !promotion.abortRequestedBy &&
      describeRemoval(snapshot, promotion.stage);
    if (message && !mustContinue(snapshot, promotion)) {
      stopPromotion(context, changes, promotion, {
        abortRequestedBy: ENGINE_ACTOR,
        message,
      });
    }
  }
  return changes;
}

/** A started rollback finishes. So does a step that applies what has landed, such as a sync. */
function mustContinue(
  { activeSteps }: PipelineSnapshot,
  promotion: Promotion,
): boolean {
  const { id, phase, landing } = promotion;
  const isApplying =
    landing !== undefined &&
    !landing.uncertain &&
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
