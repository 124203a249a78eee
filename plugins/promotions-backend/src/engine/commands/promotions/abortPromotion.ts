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
import { EngineSnapshot } from '../../administration/rules';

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
    const next = withAbort(snapshot, promotion, actor, now);
    const result = next.promotions.find(it => it.id === promotionId)!;
    return { next, result: { ...result, request: undefined } };
  });
}

/** Withdraws a pending promotion, or requests the abort of a running one. */
export function withAbort(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  { ref: actor }: Pick<Actor, 'ref'>,
  now: Date,
): EngineSnapshot {
  const { id, stage, freight, phase, abortRequestedBy } = promotion;
  if (abortRequestedBy) {
    return snapshot;
  }
  const at = now.toISOString();
  if (phase === 'Pending') {
    const message = `Withdrawn by ${personName(actor)}.`;
    return appendTimeline(
      withPromotionUpdates(snapshot, [
        {
          id,
          abortRequestedBy: actor,
          phase: 'Aborted',
          finishedAt: at,
          message,
        },
      ]),
      endedEntry(snapshot, promotion, { phase: 'Aborted', actor, at, message }),
    );
  }
  return appendTimeline(
    withPromotionUpdates(snapshot, [{ id, abortRequestedBy: actor }]),
    {
      at,
      kind: 'promotion.abortRequested',
      actor,
      stage,
      freight: freight[0],
      promotionId: id,
      message: `Aborting the ${promotionName(snapshot, promotion)}.`,
    },
  );
}
