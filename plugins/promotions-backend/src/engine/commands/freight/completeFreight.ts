import { hasPlanChanged } from '@promotions/backstage-plugin-promotions-common/internal';
import { changeFreight } from '../../../planner/pass/state/freight';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Stores the details that a registry has confirmed for freight, such as a digest.
 * A request that has waited for a missing artifact moves to the resulting plan,
 * unless it was already outdated. Approvals and overrides stay bound to the
 * earlier plan, because they were given for an unknown image.
 */
export function completeFreight(
  snapshot: EngineSnapshot,
  id: string,
  update: Parameters<typeof changeFreight>[2],
): EngineSnapshot {
  const next = changeFreight(snapshot, id, update);
  if (!snapshot.freight.some(it => it.id === id && it.missing)) {
    return next;
  }
  const promotions = next.promotions.map(promotion =>
    promotion.phase === 'Pending' &&
    !hasPlanChanged(snapshot, promotion) &&
    hasPlanChanged(next, promotion)
      ? // The same write binds it again if it still has to wait.
        { ...promotion, boundPlan: undefined }
      : promotion,
  );
  return { ...next, promotions };
}
