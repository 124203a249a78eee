import { ConflictError } from '@backstage/errors';
import {
  Decision,
  Promotion,
  Rollback,
} from '@promotions/backstage-plugin-promotions-common';
import {
  appendTimeline,
  classifyRequest,
  decideTogether,
  displayVersion,
  newPromotion,
  promotionName,
  toRollback,
  withNewPromotions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ulid } from 'ulid';
import { EngineSnapshot } from '../../changePipeline';
import { assertActive, findFreight } from '../../lookup';
import { holdAfter } from '../holds/holds';
import { assertStageUnchanged } from '../preconditions';
import { acceptOrRefuse, assertWithdrawalAccepted } from './acceptance';
import { assertNonePending } from './existingPromotion';
import { withRequestedOverrides } from './overrides';
import { respond } from './respond';
import { asRetry, rollbackOfRetry } from './retries';
import { ResolvedSubmission } from './submission';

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
    assertActive(snapshot);
    assertNonePending(snapshot, stage.name, members);
    const named = findFreight(snapshot, intent.freight);
    assertStageUnchanged(snapshot, named, members, intent);
    const checkAfterPass = acceptOrRefuse(submission, decision);
    const rollback = decideRollback(submission, snapshot);
    assertWithdrawalAccepted(intent, rollback, decision);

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

/** @throws ConflictError if a request that only goes forward would replace a newer version */
function decideRollback(
  { stage, members, intent: { goal } }: ResolvedSubmission,
  snapshot: EngineSnapshot,
): Rollback | undefined {
  if (goal.kind === 'retry') {
    return rollbackOfRetry(goal.failed);
  }
  const requested = classifyRequest(snapshot, stage, members, goal);
  const [newer] = requested.newer;
  if (goal.kind === 'forwardOnly' && newer) {
    const version = displayVersion(newer);
    throw new ConflictError(
      `${stage.name} has or is receiving the newer version ${version}. To roll back, set rollback to true.`,
    );
  }
  return toRollback(requested, goal);
}

function describeCreation(
  { before, intent, actor, now }: ResolvedSubmission,
  promotion: Promotion,
  decision: Decision,
) {
  const { id, stage, freight, rollback, retryOf } = promotion;
  const verb = retryOf ? 'retried' : 'requested';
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
    message: `The ${promotionName(before, promotion)} was ${verb}.${wait}`,
    data: { reason: intent.reason, decision, rollback, retryOf },
  };
}
