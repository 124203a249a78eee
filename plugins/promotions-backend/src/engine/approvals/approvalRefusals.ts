import {
  Approval,
  ApprovalGate,
  FreightWithStatus,
  promotionCreatePermission,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  creatorOf,
  displayVersion,
  isApprover,
  isSelfApproval,
  isStepApprovalId,
  PipelineSnapshot,
  requesterOf,
  resolveApprovers,
  StepApproval,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Actor } from '../callers';

/**
 * Returns why the user may not approve or reject at the gate, or undefined if
 * they may. Does not check the permission to approve.
 */
export function refusalOf(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  gate: ApprovalGate,
  vote: Vote,
): string | undefined {
  return refusal(snapshot, {
    gate,
    vote,
    freight,
    stage: stage.name,
    requestedBy: requesterOf(snapshot, stage.name, freight.id),
    subject: `The requirement ${gate.name}`,
  });
}

/** Like {@link refusalOf}, for an approval that a step requests. */
export function stepRefusalOf(
  snapshot: PipelineSnapshot,
  { gate, stage, requestedBy }: StepApproval,
  freight: FreightWithStatus,
  vote: Vote,
): string | undefined {
  return refusal(snapshot, {
    gate,
    vote,
    freight,
    stage,
    requestedBy,
    subject: 'The approval step',
  });
}

type Vote = Pick<Approval, 'decision'> & { actor: Actor };

function refusal(
  snapshot: PipelineSnapshot,
  options: {
    gate: ApprovalGate;
    vote: Vote;
    freight: FreightWithStatus;
    stage: string;
    requestedBy: string | undefined;
    /** The gate or step, capitalized for the start of a sentence. */
    subject: string;
  },
): string | undefined {
  const { gate, freight, stage, requestedBy, subject } = options;
  const { actor, decision } = options.vote;
  const vote = { by: actor.ref, decision };
  if (gate.from.length === 0 && !actor.mayPromote?.(stage)) {
    return `${subject} of ${stage} names no approvers, so it requires ${promotionCreatePermission.name} in ${stage}. To let other users approve, list them in its \`from\`.`;
  }
  const unavailable = approversUnavailable(snapshot, gate);
  if (unavailable) {
    return unavailable;
  }
  const approvers = resolveApprovers(gate.from, snapshot.people);
  if (!isApprover(approvers, vote.by)) {
    const approverList = approvers.named.join(', ');
    return `You are not an approver for ${lowerFirst(subject)} of ${stage}. ${
      approverList ? `Approvers: ${approverList}.` : 'The entity has no owner.'
    }`;
  }
  const declared = snapshot.pipeline.stages.find(({ name }) => name === stage);
  const creator = creatorOf(freight, declared ?? { name: stage }, requestedBy);
  const isRequester = isSelfApproval(gate, vote, requestedBy);
  // The creator of a version may approve it while no promotion is requested,
  // because the approval counts if another user then requests it.
  const isOpen = requestedBy === undefined && !isStepApprovalId(gate.name);
  const version = displayVersion(freight);
  const act = isRequester
    ? `requested ${version} for ${stage}`
    : `created ${version}`;
  return isRequester || (!isOpen && isSelfApproval(gate, vote, creator))
    ? `You ${act}, and ${lowerFirst(
        subject,
      )} does not allow self-approval. Another user must approve it.`
    : undefined;
}

function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/**
 * Returns why the gate's approvers cannot be resolved, or undefined if they
 * can.
 */
export function approversUnavailable(
  { people }: PipelineSnapshot,
  gate: ApprovalGate,
): string | undefined {
  return gate.from.length > 0 && people.unavailable !== undefined
    ? `Cannot resolve the approvers of the requirement ${gate.name}. ${people.unavailable} Try again later.`
    : undefined;
}
