import {
  ENGINE_ACTOR,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { PassChanges } from './changes';
import { PassContext } from './context';

export type Ending = Required<Pick<Promotion, 'abortRequestedBy' | 'message'>>;

/**
 * Aborts a pending promotion, or requests the abort of a running one.
 *
 * @param outcome - Follows the promotion's name in the timeline.
 */
export function stopPromotion(
  { snapshot, now }: PassContext,
  changes: PassChanges,
  promotion: Promotion,
  ending: Ending,
  outcome = promotion.phase === 'Pending'
    ? 'was aborted before it started'
    : 'was stopped',
) {
  const { id, stage, freight, phase } = promotion;
  const at = now.toISOString();

  const name = promotionName(snapshot, promotion);
  changes.promotionsUpdated.push({
    id,
    ...ending,
    ...(phase === 'Pending' && { phase: 'Aborted', finishedAt: at }),
  });
  changes.timeline.push({
    at,
    kind:
      phase === 'Pending' ? 'promotion.aborted' : 'promotion.abortRequested',
    actor: ENGINE_ACTOR,
    stage,
    freight: freight[0],
    promotionId: id,
    message: `The ${name} ${outcome}. ${ending.message}`,
  });
}
