import { NotFoundError } from '@backstage/errors';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  personName,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  hasPromotionEnded,
  withPromotionUpdates,
} from '../../../planner/pass/state/work';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { endedEntry } from './endedEntry';
import { notPendingError } from './existingPromotion';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Aborts a promotion. A pending one ends immediately, a running one as soon as
 * its step allows.
 *
 * @throws ConflictError if it has already ended, or has started despite `onlyPending`
 */
export async function abortPromotion(
  access: PipelineAccess,
  promotionId: string,
  actor: Actor,
  { onlyPending = false } = {},
): Promise<Promotion> {
  const found = await access.store.getPromotion(promotionId);
  if (!found) {
    throw new NotFoundError(`Promotion ${promotionId} not found.`);
  }
  return changePipeline(access, found.promotion.pipelineId, (snapshot, now) => {
    const promotion = snapshot.promotions.find(p => p.id === promotionId);
    if (
      !promotion ||
      hasPromotionEnded(promotion) ||
      (onlyPending && promotion.phase !== 'Pending')
    ) {
      throw notPendingError(promotion);
    }
    if (promotion.abortRequestedBy) {
      return { result: promotion };
    }
    const at = now.toISOString();
    const ends = promotion.phase === 'Pending';
    const message = `Withdrawn by ${personName(actor.ref)}.`;
    const abort: Partial<Promotion> = {
      abortRequestedBy: actor.ref,
      ...(ends && {
        phase: 'Aborted',
        finishedAt: at,
        message,
        request: undefined,
      }),
    };
    const after = withPromotionUpdates(snapshot, [
      { id: promotionId, ...abort },
    ]);
    return {
      next: appendTimeline(
        after,
        ends
          ? endedEntry(snapshot, promotion, {
              phase: 'Aborted',
              actor: actor.ref,
              at,
              message,
            })
          : {
              at,
              kind: 'promotion.abortRequested',
              actor: actor.ref,
              stage: promotion.stage,
              freight: promotion.freight[0],
              promotionId,
              message: `Aborting the ${promotionName(snapshot, promotion)}.`,
            },
      ),
      result: { ...promotion, ...abort },
    };
  });
}
