import { ConflictError } from '@backstage/errors';
import {
  CreatePromotionResponse,
  Decision,
  Promotion,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isSourceClone,
  personName,
  promotionNoun,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { assessRequest } from '../../../planner/pass/requests';
import { listSideEffects } from '../../../planner/pass/rollback/sideEffects';
import { promotionSteps } from '../../../planner/pass/promotions';
import { withPlanDigest } from '../../approvals/reviewedPlans';
import { PipelineEdit } from '../../planChange';
import { CheckAfterPass } from './acceptance';
import { ResolvedSubmission } from './submission';
import { EngineSnapshot } from '../../administration/rules';

/** The result of applying a request to the snapshot, before the pass. */
interface AppliedRequest {
  outcome: 'created' | 'existing';
  promotion: Promotion;
  next: EngineSnapshot;
  checkAfterPass?: CheckAfterPass;
}

type Prediction = Pick<CreatePromotionResponse, 'effect' | 'overriders'>;

/**
 * Applies a request, and adds to its response what the following pass makes of
 * it. A dry run takes the same path, but returns a refusal as its `effect`.
 *
 * @param apply - throws to refuse the request
 */
export async function respond(
  submission: ResolvedSubmission,
  decision: Decision,
  apply: () => AppliedRequest | Promise<AppliedRequest>,
): Promise<PipelineEdit<CreatePromotionResponse>> {
  const { before, stage, intent } = submission;
  const steps = promotionSteps(stage).map(step => {
    const { id, uses, name, target } = step;
    const clonesSource = isSourceClone(id, step.with);
    return { id, uses, name, target, ...(clonesSource && { clonesSource }) };
  });
  const toDryRun = (snapshot: EngineSnapshot, prediction: Prediction) => ({
    outcome: 'dryRun' as const,
    decision: withPlanDigest(snapshot, decision),
    steps,
    ...prediction,
  });
  const refuse = (error: unknown, overriders?: string[]) => {
    if (!intent.dryRun || !isRefusal(error)) {
      throw error;
    }
    const effect = { kind: 'refuse' as const, message: error.message };
    return toDryRun(before, { effect, overriders });
  };

  let applied: AppliedRequest;
  try {
    applied = await apply();
  } catch (error) {
    return { result: refuse(error) };
  }
  const { outcome, promotion, next } = applied;
  const result = { outcome, promotion, decision, steps };
  const complete = (after: EngineSnapshot) => {
    const prediction = predictEffect(submission, applied, after);
    const response = { ...result, ...prediction };
    try {
      applied.checkAfterPass?.(response);
      assertExpected(response, intent.expect);
    } catch (error) {
      return refuse(error, prediction.overriders);
    }
    return intent.dryRun ? toDryRun(next, prediction) : response;
  };
  return { next, result, complete };
}

function isRefusal(error: unknown): error is Error {
  return (
    error instanceof PromotionRefusedError || error instanceof ConflictError
  );
}

/** Compares the promotion before the request with the promotion after the pass. */
function predictEffect(
  { before, now }: ResolvedSubmission,
  applied: AppliedRequest,
  after: EngineSnapshot,
): Prediction {
  const [earlier, promotion = applied.promotion] = [before, after].map(
    ({ promotions }) => promotions.find(it => it.id === applied.promotion.id),
  );
  const noun = promotionNoun(promotion);
  const requester = personName(promotion.requestedBy);
  const requested = `This ${noun} was already requested by ${requester}.`;
  const sideEffects = earlier
    ? {}
    : listSideEffects({ before, after }, promotion);

  if (promotion.phase === 'Pending') {
    const { request, message } = assessRequest(after, promotion, now);
    const { state } = request;
    return {
      overriders:
        state === 'needsOverride' ? after.overrideContacts : undefined,
      effect:
        applied.next === before
          ? { kind: 'none', state, message: `${requested} ${message}` }
          : { kind: 'wait', state, message, ...sideEffects },
    };
  }
  if (promotion.phase === 'Running' && earlier?.phase !== 'Running') {
    const message = `The ${noun} starts now.`;
    return { effect: { kind: 'start', message, ...sideEffects } };
  }
  // It was running or had ended already, or the pass has cancelled it at once.
  const reason = earlier ? requested : promotion.message;
  return { effect: { kind: 'none', message: reason ?? requested } };
}

/** @throws PromotionRefusedError if the effect is not the one that the caller previewed */
function assertExpected(
  { effect, decision }: CreatePromotionResponse,
  expected: 'start' | 'wait' | undefined,
): void {
  if (expected && effect?.kind !== 'none' && effect?.kind !== expected) {
    const instead = expected === 'start' ? 'have to wait' : 'start at once';
    throw new PromotionRefusedError(
      `The request would now ${instead}. Review it and try again.`,
      decision,
    );
  }
}
