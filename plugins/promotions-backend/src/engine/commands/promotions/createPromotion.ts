import {
  CreatePromotionResponse,
  Decision,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import { Actor } from '../../callers';
import { changePipeline } from '../../changePipeline';
import { namedIn } from '../../lookup';
import { withOutcomes } from '../../queries/outcomes';
import { decidePromotion } from './decidePromotion';
import { PinnedRequest, PromotionIntent, toIntent } from './intent';
import { Submission } from './submission';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Requests the promotion of freight to a stage. The same rules apply to every
 * caller.
 *
 * @throws PromotionRefusedError if the verdict is not Eligible, unless `request`
 * or `requestOverride` applies
 * @throws InputError for an unknown stage or freight
 * @throws ConflictError if the idempotency key was used for a different
 * request, the stage does not run the freight to be replaced, or the pipeline
 * is archived
 */
export function createPromotion(
  access: PipelineAccess,
  pipelineId: string,
  request: PinnedRequest,
  actor: Actor,
  callerKey?: string,
): Promise<CreatePromotionResponse> {
  const intent = toIntent(request);
  return submitPromotion(access, pipelineId, { intent, actor, callerKey });
}

/** Decides a request for a promotion or retry, and stores the result. */
export async function submitPromotion(
  access: PipelineAccess,
  pipelineId: string,
  submission: Submission,
): Promise<CreatePromotionResponse> {
  const { intent } = submission;
  const response = await changePipeline(
    access,
    pipelineId,
    (before, now) => decidePromotion(access, before, submission, now),
    {
      freight: namedIn(intent),
      dryRun: intent.dryRun,
      // A problem with the stage's setup, such as a missing credential, does not
      // block a rollback. Checking the setup again would only delay it.
      recheckSetup: isExplicitRollback(intent) ? undefined : intent.stage,
    },
  ).catch(error => {
    if (error instanceof PromotionRefusedError) {
      countDecision(access, error.decision);
    }
    throw error;
  });
  countDecision(access, response.decision);
  // The response has the promotion as it was requested. Return the stored one,
  // because the same transaction may have started it.
  const stored =
    response.promotion &&
    (await access.store.getPromotion(response.promotion.id));
  if (!stored) {
    return response;
  }
  const [promotion] = await withOutcomes(access.store, pipelineId, [
    stored.promotion,
  ]);
  return { ...response, promotion };
}

function isExplicitRollback({ goal }: PromotionIntent): boolean {
  return goal.kind === 'retry'
    ? goal.failed.rollback !== undefined
    : goal.kind === 'rollBack';
}

function countDecision({ telemetry }: PipelineAccess, { verdict }: Decision) {
  telemetry?.count('decisions', { verdict });
}
