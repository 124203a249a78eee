import { ConflictError } from '@backstage/errors';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  classifyRequest,
  decideTogether,
  whyNotJoin,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { EngineSnapshot } from '../../changePipeline';
import { acceptOrRefuse } from './acceptance';
import { withRequestedOverrides } from './overrides';
import { confirmPlan } from './confirmPlan';
import { renewRequest } from './renewRequest';
import { respond } from './respond';
import { ResolvedSubmission } from './submission';

/**
 * Answers a request with the open promotion of the same freight. A running
 * promotion stays as it is. A pending one can get overrides, a new requester or
 * a confirmed plan from the request.
 */
export function joinPromotion(submission: ResolvedSubmission, open: Promotion) {
  const { before, stage, members, intent, actor, now } = submission;
  const overridden = withRequestedOverrides(submission, open.id);
  const renewal = renewRequest(overridden, open, submission);
  // Without `requestedBy`, the rules use the requester of the open promotion.
  const decision = decideTogether({
    snapshot: renewal.next,
    stage,
    members,
    now,
    actor: actor.ref,
  });
  return respond(submission, decision, () => {
    if (renewal.kind === 'refused') {
      throw new ConflictError(renewal.message);
    }
    assertMayJoin(submission, renewal.next, open);
    if (open.phase !== 'Pending') {
      return { outcome: 'existing', promotion: open, next: before };
    }
    // The verdict does not refuse a plain join, even if it is Blocked. With an
    // override or a confirmation, it must be good enough for a new request.
    const isNewAttempt = overridden !== before || renewal.kind === 'confirmed';
    const { plan } = intent;
    return {
      outcome: 'existing',
      promotion: open,
      checkAfterPass: isNewAttempt
        ? acceptOrRefuse(submission, decision)
        : undefined,
      next: confirmPlan(renewal.next, open.id, { stage, plan, actor, now }),
    };
  });
}

/** @throws ConflictError */
function assertMayJoin(
  { stage, members, intent: { goal } }: ResolvedSubmission,
  snapshot: EngineSnapshot,
  open: Promotion,
): void {
  if (goal.kind === 'retry') {
    return;
  }
  const requested = classifyRequest(snapshot, stage, members, goal);
  const conflict = whyNotJoin(open, goal, requested);
  if (conflict) {
    throw new ConflictError(conflict);
  }
}
