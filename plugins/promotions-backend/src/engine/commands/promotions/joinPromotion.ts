import { ConflictError } from '@backstage/errors';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  decideTogether,
  isRollbackPromotion,
  setNameIn,
  whyNotJoin,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { classifyRequest } from '../../../planner/pass/rollback/classifyRequest';
import { holdAfter } from '../holds/holds';
import { acceptRequest } from './acceptance';
import { confirmPlan } from './confirmPlan';
import { withRequestedOverrides } from './overrides';
import { renewRequest, startDespiteUpstream } from './renewRequest';
import { respond } from './respond';
import { ResolvedSubmission } from './submission';

/**
 * Answers a request with the open promotion of the same freight. A running
 * promotion stays as it is. A pending one can get overrides, a new requester or
 * a confirmed plan from the request, which must then be acceptable as a new one.
 */
export function joinPromotion(submission: ResolvedSubmission, open: Promotion) {
  const { before, stage, members, intent, actor, now } = submission;
  const overridden = withRequestedOverrides(submission, open.id);
  const renewal = renewRequest(overridden, open, submission);
  const { plan } = intent;
  const planned = confirmPlan(renewal.next, open.id, {
    stage,
    plan,
    actor,
    now,
  });
  // Without `requestedBy`, the rules use the requester of the open promotion.
  const decision = decideTogether({
    snapshot: planned,
    stage,
    members,
    now,
    actor: actor.ref,
  });
  return respond(submission, decision, () => {
    if (renewal.kind === 'refused') {
      throw new ConflictError(renewal.message);
    }
    assertSameMarks(submission, open);
    if (
      intent.sourceHead &&
      !isDeepStrictEqual(intent.sourceCommits, open.sourceCommits)
    ) {
      throw new ConflictError(
        `The open promotion of this version to ${open.stage} renders an earlier commit. Abort it, and then promote with the head of the source.`,
      );
    }
    const next =
      open.phase === 'Pending'
        ? startDespiteUpstream(planned, open.id, submission)
        : before;
    // If only the requester changes and the promotion keeps waiting, the
    // request starts and overrides nothing, so it skips the checks below.
    const isOnlyTakenOver =
      renewal.kind === 'takenOver' &&
      overridden === before &&
      next === renewal.next &&
      decision.verdict !== 'Eligible';
    if (next === before || isOnlyTakenOver) {
      return { outcome: 'existing', promotion: open, next };
    }
    // A request that confirms the plan has reviewed every member, so it need not name the set.
    if (planned === renewal.next) {
      assertWholeSet(submission, open);
    }
    assertNoUnwantedRollback(submission, open);

    // Check the request as if it were new, so the open promotion must not count as a conflict.
    const promotions = next.promotions.filter(({ id }) => id !== open.id);
    // Confirming a plan says that the promotion should keep waiting, like `request`.
    const keepsWaiting = planned !== renewal.next && overridden === before;
    const { checkAfterPass } = acceptRequest(
      keepsWaiting
        ? { ...submission, intent: { ...intent, ifWaiting: 'queue' } }
        : submission,
      { ...next, promotions },
      decision,
    );
    // Calling off a rollback has lifted its hold. Restore the hold if the rollback is confirmed.
    const revived =
      renewal.kind === 'confirmed' && open.rollback?.calledOff ? members : [];
    return {
      outcome: 'existing',
      promotion: open,
      next: revived.reduce(
        (held, member) => holdAfter(held, stage, member, open, actor, now),
        next,
      ),
      checkAfterPass,
    };
  });
}

/** @throws ConflictError */
function assertSameMarks(
  { before, stage, members, intent: { goal } }: ResolvedSubmission,
  open: Promotion,
): void {
  const conflict =
    goal.kind !== 'retry' &&
    whyNotJoin(open, goal, classifyRequest(before, stage, members, goal));
  if (conflict) {
    throw new ConflictError(conflict);
  }
}

/**
 * A request must not start more than it has asked for.
 *
 * @throws ConflictError
 */
function assertWholeSet(
  { before, members }: ResolvedSubmission,
  open: Promotion,
): void {
  if (members.length < open.freight.length) {
    throw new ConflictError(
      `The pending promotion to ${open.stage} has ${setNameIn(
        before,
        open.freight,
      )}. Name all of them in the request, or abort that promotion first.`,
    );
  }
}

/** @throws ConflictError */
function assertNoUnwantedRollback(
  { intent: { goal } }: ResolvedSubmission,
  open: Promotion,
): void {
  if (goal.kind === 'forwardOnly' && isRollbackPromotion(open)) {
    throw new ConflictError(
      `The pending promotion of this version is a rollback of ${open.stage}. To start it, set rollback to true.`,
    );
  }
}
