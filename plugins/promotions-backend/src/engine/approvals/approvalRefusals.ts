import {
  Approval,
  ApprovalGate,
  freightVersion,
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isApprover,
  isSelfApproval,
  PipelineSnapshot,
  requesterOf,
  resolveApprovers,
  StepApproval,
} from '@promotions/backstage-plugin-promotions-common/engine';

/**
 * Returns why the user may not approve or reject at the gate, or undefined if
 * they may. Does not check permissions.
 */
export function refusalOf(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  gate: ApprovalGate,
  who: Who,
): string | undefined {
  return refusal(snapshot, {
    gate,
    who,
    freight,
    stage: stage.name,
    requestedBy: requesterOf(snapshot, stage.name, freight.id),
    asking: `The gate ${gate.name}`,
  });
}

/** Like {@link refusalOf}, for an approval that a step requests. */
export function stepRefusalOf(
  snapshot: PipelineSnapshot,
  { gate, stage, step, requestedBy }: StepApproval,
  freight: Pick<FreightWithStatus, 'alias' | 'artifacts'>,
  who: Who,
): string | undefined {
  return refusal(snapshot, {
    gate,
    who,
    freight,
    stage,
    requestedBy,
    asking: `The step ${step}`,
  });
}

type Who = Pick<Approval, 'by' | 'decision'>;

function refusal(
  snapshot: PipelineSnapshot,
  asked: {
    gate: ApprovalGate;
    who: Who;
    freight: Pick<FreightWithStatus, 'alias' | 'artifacts'>;
    stage: string;
    requestedBy: string | undefined;
    /** The gate or step, capitalized for the start of a sentence. */
    asking: string;
  },
): string | undefined {
  const { gate, who, freight, stage, requestedBy, asking } = asked;
  const unknown = notKnown(snapshot, gate);
  if (unknown) {
    return unknown;
  }
  const approvers = resolveApprovers(gate.from, snapshot.people);
  if (!isApprover(approvers, who.by)) {
    const may = approvers.named.join(', ');
    return `You are not an approver for ${lowerFirst(asking)} of ${stage}. ${
      may ? `Approvers: ${may}.` : 'The entity has no owner.'
    }`;
  }
  return isSelfApproval(gate, who, requestedBy)
    ? `You requested the promotion of ${freightVersion(
        freight,
      )} to ${stage}, and ${lowerFirst(
        asking,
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
export function notKnown(
  { people }: PipelineSnapshot,
  gate: ApprovalGate,
): string | undefined {
  return gate.from.length > 0 && people.unavailable !== undefined
    ? `Cannot resolve the approvers of the gate ${gate.name}. ${people.unavailable} Try again later.`
    : undefined;
}
