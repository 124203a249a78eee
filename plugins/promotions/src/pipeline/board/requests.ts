import {
  BoardStage,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isLiveRequest,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/pages';

/**
 * Returns the requests of a stage, the one to show first: a live one, among
 * those a rollback, and then the one that the first finding is about.
 */
export function rankedRequests(stage: BoardStage): Promotion[] {
  const rank = (request: Promotion) =>
    (isLiveRequest(request) ? 4 : 0) +
    (isRollbackPromotion(request) ? 2 : 0) +
    (isRemedy(stage, request) ? 1 : 0);
  return [...stage.queue].sort((a, b) => rank(b) - rank(a));
}

function isRemedy(stage: BoardStage, request: Promotion): boolean {
  const [{ promotionId, actions }] = findingsOf(stage);
  return (
    isRollbackPromotion(request) ||
    request.id === promotionId ||
    actions.some(it => it.freight.includes(request.freight[0]))
  );
}
