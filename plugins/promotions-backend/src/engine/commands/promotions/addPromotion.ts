import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  decideTogether,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ulid } from 'ulid';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { newPromotion } from '../../../planner/pass/promotions';
import { withNewPromotions } from '../../../planner/pass/state/work';
import { holdAfter } from '../holds/holds';
import { acceptRequest } from './acceptance';
import { withRequestedOverrides } from './overrides';
import { respond } from './respond';
import { asRetry } from './retries';
import { ResolvedSubmission } from './submission';
import { findTrainOfRequest } from './findTrainOfRequest';

/**
 * Adds a pending promotion. A pass starts it, usually the one that follows in
 * the same transaction.
 */
export function addPromotion(submission: ResolvedSubmission) {
  const { access, stage, members, intent, actor, now } = submission;
  const id = ulid(now.getTime());
  const snapshot = withRequestedOverrides(submission, id);
  const decision = decideTogether({
    snapshot,
    stage,
    members,
    requestedBy: actor.ref,
    now,
    actor: actor.ref,
  });
  return respond(submission, decision, async () => {
    const { rollback, checkAfterPass } = acceptRequest(
      submission,
      snapshot,
      decision,
    );

    const train = findTrainOfRequest(submission, rollback);
    const [freight, ...others] = members;
    const fresh = newPromotion({
      id,
      pipelineId: snapshot.pipelineId,
      stage,
      freight,
      with: others,
      current: snapshot.current,
      decision,
      trigger: actor.kind,
      requestedBy: actor.ref,
      reason: intent.reason,
      rollback,
      now,
    });
    if (train) {
      fresh.promotion.trainId = train.id;
      fresh.promotion.trainTitle = train.title;
    }
    if (intent.sourceHead) {
      fresh.promotion.sourceHead = true;
      fresh.promotion.sourceCommits = intent.sourceCommits;
    }
    const created =
      intent.goal.kind === 'retry'
        ? await asRetry(access, snapshot, fresh, intent.goal.failed, now)
        : fresh;
    const { promotion } = created;
    const added = appendTimeline(
      withNewPromotions(snapshot, [
        { ...created, idempotencyKey: submission.idempotencyKey },
      ]),
      describeCreation(submission, promotion, decision),
    );
    // If a user promotes another version than automatic promotion would, pause that,
    // or it would replace the version. Promoting its choice resumes it.
    const next = members.reduce(
      (held, member) => holdAfter(held, stage, member, promotion, actor, now),
      added,
    );
    return { outcome: 'created', promotion, next, checkAfterPass };
  });
}

function describeCreation(
  { before, intent, actor, now }: ResolvedSubmission,
  promotion: Promotion,
  decision: Decision,
) {
  const { id, stage, freight, rollback, retryOf } = promotion;
  const verb = retryOf ? 'retried' : 'requested';
  const head = promotion.sourceHead ? ' with the head of its source' : '';
  const wait =
    decision.verdict === 'Eligible'
      ? ''
      : ' It starts once all requirements are met.';
  return {
    at: now.toISOString(),
    kind: 'promotion.created' as const,
    actor: actor.ref,
    stage,
    freight: freight[0],
    promotionId: id,
    message: `The ${promotionName(before, promotion)} was ${verb}${head}.${wait}`,
    data: { reason: intent.reason, decision, rollback, retryOf },
  };
}
