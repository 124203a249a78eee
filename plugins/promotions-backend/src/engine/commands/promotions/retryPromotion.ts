import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import {
  CreatePromotionResponse,
  PromotionRefusedError,
  RetryPreview,
  RetryPromotionRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { Actor } from '../../callers';
import { changePipeline } from '../../changePipeline';
import { submitPromotion } from './createPromotion';
import { decidePromotion } from './decidePromotion';
import { promotionOfId } from './existingPromotion';
import { toRetryIntent } from './intent';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Requests a new promotion of the same freight, which reuses the steps that are
 * safe to skip. A promotion is retried at most once; a second request returns
 * the first retry.
 *
 * @throws ConflictError if the promotion has not failed or is superseded
 * @throws PromotionRefusedError like `createPromotion`
 */
export async function retryPromotion(
  access: PipelineAccess,
  promotionId: string,
  options: RetryPromotionRequest,
  actor: Actor,
  callerKey?: string,
): Promise<CreatePromotionResponse> {
  const failed = await findPromotion(access, promotionId);
  const intent = toRetryIntent(failed, options);
  return submitPromotion(access, failed.pipelineId, {
    intent,
    actor,
    callerKey,
  });
}

/** Decides a retry without storing it. */
export async function previewRetry(
  access: PipelineAccess,
  promotionId: string,
  actor: Actor,
): Promise<Omit<RetryPreview, 'permitted'>> {
  const failed = await findPromotion(access, promotionId);
  const intent = toRetryIntent(failed, {
    request: true,
    requestOverride: true,
    force: true,
  });
  try {
    const result = await changePipeline(
      access,
      failed.pipelineId,
      (snapshot, now) =>
        decidePromotion(access, snapshot, { intent, actor }, now),
      { freight: failed.freight, dryRun: true },
    );
    const { outcome, promotion, decision, effect, overriders } = result;
    // Omit the message of the effect, which can name a stage that the caller may not view.
    return outcome === 'existing'
      ? { existing: promotion?.id }
      : {
          decision,
          effect: effect && { kind: effect.kind },
          start: promotion?.retryStart,
          overriders,
        };
  } catch (error) {
    if (error instanceof PromotionRefusedError) {
      return { decision: error.decision };
    }
    if (error instanceof ConflictError || error instanceof InputError) {
      return { conflict: error.message };
    }
    throw error;
  }
}

async function findPromotion(access: PipelineAccess, id: string) {
  const promotion = await promotionOfId(access, id);
  if (!promotion) {
    throw new NotFoundError(`Promotion ${id} not found.`);
  }
  return promotion;
}
