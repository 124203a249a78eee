import {
  ENGINE_ACTOR,
  stoppingObjection,
  stopReason,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { hasPromotionEnded } from './state/work';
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
      const message = stopReason(objection);
      const ending = { abortRequestedBy: ENGINE_ACTOR, message };
      stopPromotion(context, changes, promotion, ending);
    }
  }
  return changes;
}
