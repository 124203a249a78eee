import {
  CreatePromotionResponse,
  Decision,
  FreightWithStatus,
  PromotionRefusedError,
  Rollback,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  isArtifactWait,
  mayNotEnter,
  memberDecisions,
  memberName,
  needsOverride,
  toRollback,
  warningsToForce,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ConflictError } from '@backstage/errors';
import { assertActive } from '../../lookup';
import { assertStageUnchanged } from '../preconditions';
import { classifyRequest } from '../../../planner/pass/rollback/classifyRequest';
import { PromotionIntent } from './intent';
import { ResolvedSubmission } from './submission';
import { assertNonePending } from './existingPromotion';
import { assertRetryable, rollbackOfRetry } from './retries';
import { EngineSnapshot } from '../../administration/rules';

/** Throws if the request is refused after all, given its response after the pass. */
export type CheckAfterPass = (response: CreatePromotionResponse) => void;

/**
 * Applies every check of a request that creates, starts or overrides anything.
 *
 * @param snapshot - with the request's overrides, and without a promotion that it joins
 * @returns the rollback that a new promotion would be, and a check to run after the pass
 * @throws PromotionRefusedError or ConflictError
 */
export function acceptRequest(
  submission: ResolvedSubmission,
  snapshot: EngineSnapshot,
  decision: Decision,
): { rollback?: Rollback; checkAfterPass?: CheckAfterPass } {
  const { stage, members, intent } = submission;
  if (intent.goal.kind === 'retry') {
    assertRetryable(snapshot, intent.goal.failed);
  }
  assertActive(snapshot);
  assertNonePending(snapshot, stage.name, members);
  assertStageUnchanged(snapshot, members, intent);
  const checkAfterPass = checkVerdict(submission, decision);
  const rollback = decideRollback(submission, snapshot);
  assertWithdrawalAccepted(intent, rollback, decision);
  return { rollback, checkAfterPass };
}

/**
 * Decides whether the verdict is good enough for a request.
 *
 * @returns a check to run after the pass, if the answer depends on the pass
 * @throws PromotionRefusedError
 */
function checkVerdict(
  { intent: { ifWaiting, ifBlocked }, members }: ResolvedSubmission,
  decision: Decision,
): CheckAfterPass | undefined {
  if (decision.verdict === 'Eligible' || awaitsOnlyArtifacts(decision)) {
    return undefined;
  }
  if (decision.verdict === 'Waiting' && ifWaiting !== 'refuse') {
    return undefined;
  }
  const refusal = toRefusal(members, decision);
  if (!needsOverride(decision)) {
    throw refusal;
  }
  // Only a promotion that repairs its stage, such as a rollback, may request an
  // override. The pass decides that (`isRepair`), and `overriders` is then set.
  return ({ overriders }) => {
    if (!overriders || ifBlocked.kind !== 'requestOverride') {
      throw refusal;
    }
  };
}

/**
 * Whether the request waits only for missing artifacts. It is then always
 * queued, so that a CI job can request the promotion before it pushes the image.
 */
function awaitsOnlyArtifacts(decision: Decision): boolean {
  return memberDecisions(decision)
    .flatMap(({ requirements }) => requirements)
    .every(
      it => ['Met', 'Overridden'].includes(it.status) || isArtifactWait(it),
    );
}

/**
 * A rollback to a version that its registry or repository no longer has would
 * probably fail, so the caller must accept that risk.
 *
 * @throws PromotionRefusedError
 */
function assertWithdrawalAccepted(
  { goal }: PromotionIntent,
  rollback: Rollback | undefined,
  decision: Decision,
): void {
  const [warning] = warningsToForce(decision, 'rollBack');
  if (warning && goesBackUnconfirmed(goal, rollback)) {
    throw new PromotionRefusedError(
      `The version was removed at source. ${warning.message} To roll back to it anyway, set force to true.`,
      decision,
    );
  }
}

function goesBackUnconfirmed(
  goal: PromotionIntent['goal'],
  rollback: Rollback | undefined,
): boolean {
  if (goal.kind === 'forwardOnly' || goal.acceptsWithdrawn) {
    return false;
  }
  if (goal.kind === 'rollBack') {
    return true;
  }
  if (goal.kind === 'promoteOrReturn' && !goal.marksReplaced) {
    return rollback !== undefined;
  }
  // A rollback with an empty `from` needs no confirmation: it keeps a version
  // that was already reverted to, or retries a request that was confirmed.
  return rollback !== undefined && rollback.from.length > 0;
}

function toRefusal(members: FreightWithStatus[], decision: Decision) {
  const nameOf = members.length > 1 ? memberName : displayVersion;
  const reasons = members.flatMap(member =>
    memberDecisions(decision)
      .filter(own => own.freight === member.id && own.verdict !== 'Eligible')
      .map(own => mayNotEnter(nameOf(member), own)),
  );
  return new PromotionRefusedError(reasons.join(' '), decision);
}

/** @throws ConflictError if a request that only goes forward would replace a newer version */
function decideRollback(
  { stage, members, intent: { goal, undo } }: ResolvedSubmission,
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
  const rollback = toRollback(requested, goal);
  return rollback && undo
    ? { ...rollback, undo: { marks: undo.marks } }
    : rollback;
}
