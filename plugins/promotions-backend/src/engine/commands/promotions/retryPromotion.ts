import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import {
  CreatePromotionRequest,
  CreatePromotionResponse,
  Promotion,
  PromotionRefusedError,
  RetryPreview,
  RetryPromotionRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { Actor } from '../../callers';
import { changePipeline, PipelineAccess } from '../../changePipeline';
import { decidePromotion, submitPromotion } from './createPromotion';
import { promotionOfId } from './existingPromotion';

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
  const request = requestFor(failed, options);
  return submitPromotion(access, failed.pipelineId, {
    request,
    actor,
    callerKey,
    failed,
  });
}

/** Decides a retry without storing it. */
export async function previewRetry(
  access: PipelineAccess,
  promotionId: string,
  actor: Actor,
): Promise<Omit<RetryPreview, 'permitted'>> {
  const failed = await findPromotion(access, promotionId);
  const request = requestFor(failed, { request: true, requestOverride: true });
  try {
    const result = await changePipeline(
      access,
      failed.pipelineId,
      (snapshot, now) =>
        decidePromotion(access, snapshot, { request, actor, failed }, now),
      { freight: failed.freight, dryRun: true },
    );
    const { outcome, promotion, decision, overriders } = result;
    return outcome === 'existing'
      ? { existing: promotion?.id }
      : { decision, start: promotion?.retryStart, overriders };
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

function requestFor(
  { stage, freight: [freight, ...others], reason, trigger }: Promotion,
  options: RetryPromotionRequest,
): CreatePromotionRequest {
  // An override needs its own reason, and that of a policy is not the caller's.
  const inherited =
    options.override || trigger === 'policy' ? undefined : reason;
  return {
    ...options,
    stage,
    freight,
    ...(others.length > 0 && { with: others }),
    reason: options.reason ?? inherited,
  };
}
