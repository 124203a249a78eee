import { ConflictError } from '@backstage/errors';
import {
  CreatePromotionRequest,
  CreatePromotionResponse,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import {
  assessRequest,
  listSideEffects,
  personName,
  promotionNoun,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { withPlanDigest } from '../../approvals/reviewedPlans';
import { EngineSnapshot } from '../../changePipeline';
import { Change } from '../../planChange';

type Response = CreatePromotionResponse;

/**
 * Runs a request, and adds to its response what the following pass makes of it.
 * A dry run differs only in that it returns a refusal instead of throwing it.
 *
 * @param options - `decided` is the response as far as the decision determines it
 */
export async function withEffect(
  act: () => Promise<Change<Response>>,
  options: {
    before: EngineSnapshot;
    request: CreatePromotionRequest;
    decided: Omit<Response, 'outcome'>;
    now: Date;
    /** Throws if the request is refused because of its response after the pass. */
    assertResponse(response: Response): void;
  },
): Promise<Change<Response>> {
  const { before, request, decided, now } = options;
  const asDryRun = (response: typeof decided, snapshot = before): Response => ({
    ...response,
    outcome: 'dryRun',
    promotion: undefined,
    decision: withPlanDigest(snapshot, response.decision),
  });
  const refuse = (error: unknown, overriders?: string[]) => {
    const isRefusal =
      error instanceof PromotionRefusedError || error instanceof ConflictError;
    if (!request.dryRun || !isRefusal) {
      throw error;
    }
    const effect = { kind: 'refuse' as const, message: error.message };
    return asDryRun({ ...decided, overriders, effect });
  };
  try {
    const change = await act();
    const complete = (after: EngineSnapshot) => {
      const response = responseAfter(change, { before, after, now });
      try {
        options.assertResponse(response);
        assertExpected(response, request);
      } catch (error) {
        return refuse(error, response.overriders);
      }
      return request.dryRun ? asDryRun(response, change.next) : response;
    };
    return { ...change, complete };
  } catch (error) {
    return { result: refuse(error) };
  }
}

function responseAfter(
  { next, result }: Change<Response>,
  context: { before: EngineSnapshot; after: EngineSnapshot; now: Date },
): Response {
  const { before, after, now } = context;
  const { id } = result.promotion!;
  const [earlier, promotion = result.promotion!] = [before, after].map(
    ({ promotions }) => promotions.find(it => it.id === id),
  );
  const noun = promotionNoun(promotion);
  const requested = `This ${noun} was already requested by ${personName(
    promotion.requestedBy,
  )}.`;
  const others = earlier ? {} : listSideEffects(context, promotion);
  if (promotion.phase !== 'Pending') {
    const starts =
      promotion.phase === 'Running' && earlier?.phase !== 'Running';
    const reason = earlier ? requested : promotion.message;
    return {
      ...result,
      effect: starts
        ? { kind: 'start', message: `The ${noun} starts now.`, ...others }
        : { kind: 'none', message: reason ?? requested },
    };
  }
  const { request, message } = assessRequest(after, promotion, now);
  const { state } = request;
  return {
    ...result,
    overriders:
      state === 'needsOverride' ? after.overrideContacts ?? [] : undefined,
    effect:
      next === before
        ? { kind: 'none', state, message: `${requested} ${message}` }
        : { kind: 'wait', state, message, ...others },
  };
}

/** @throws PromotionRefusedError */
function assertExpected(
  { effect, decision }: Response,
  { expect }: CreatePromotionRequest,
): void {
  if (expect && effect && effect.kind !== 'none' && effect.kind !== expect) {
    const instead = expect === 'start' ? 'have to wait' : 'start at once';
    throw new PromotionRefusedError(
      `The request would now ${instead}. Review it and try again.`,
      decision,
    );
  }
}
