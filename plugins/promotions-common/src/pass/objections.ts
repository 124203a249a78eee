import { ENGINE_ACTOR } from '../model';
import { stoppingObjection, stopReason } from '../rules/objections';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { hasPromotionEnded } from './state';
import { stopPromotion } from './stopPromotion';

/** Stops the promotions whose version met an objection before they landed. */
export function planObjections(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot } = context;
  for (const promotion of snapshot.promotions) {
    const objection =
      !hasPromotionEnded(promotion) &&
      !promotion.abortRequestedBy &&
      stoppingObjection(snapshot, promotion);
    if (objection) {
      const advice = objection.rollback
        ? ' Request it again if you still want it.'
        : '';
      const message = stopReason(objection) + advice;
      const ending = { abortRequestedBy: ENGINE_ACTOR, message };
      const outcome =
        promotion.phase === 'Pending'
          ? 'was aborted before it started'
          : 'was stopped';
      stopPromotion(context, changes, promotion, ending, outcome);
    }
  }
  return changes;
}
