import { Approvers } from '../../lookup/approvers';
import { Approval, ApprovalGate, ApprovalProgress } from '../../../model';
import {
  parenthetical,
  entityName,
  formatList,
  personName,
} from '../../../lib/sentences';

/** A user whose approval would be a self-approval. */
export type Author = 'requester' | 'creator';

export const DENIED_MESSAGE =
  'Too few approvers are allowed to approve. Ask an administrator to give them promotions.gate.approve and read access in the permission policy.';

interface NeededAuthor {
  author: Author;
  /** Whether a promotion is open. Otherwise, the decision is hypothetical. */
  isRequested: boolean;
}

function authorName({ by }: Pick<Approval, 'by'>): string {
  return personName(by);
}

/**
 * Describes who has decided, or who still has to and why any approval is
 * ignored. A waiting message names no user, because promotions store it as text,
 * in which pages cannot show display names.
 *
 * @param needed - the user without whom there are too few approvers
 */
export function approvalMessage(
  gate: ApprovalGate,
  progress: ApprovalProgress,
  approvers: Approvers,
  needed: NeededAuthor | undefined,
): string {
  const { rejections, missing, ignored } = progress;
  if (rejections.length > 0) {
    return describeRejections(rejections);
  }
  const notes = new Set([
    ...unknownNote(gate, approvers),
    ...ignored.map(ignoredNote),
  ]);
  if (missing === 0) {
    return [approved(progress), ...unknownNote(gate, approvers)].join(' ');
  }
  const status = needed
    ? selfApprovalNeeded(needed, approverNames(gate.from, approvers))
    : waiting(gate, progress, approvers);
  return [status, ...notes].join(' ');
}

function selfApprovalNeeded(
  { author, isRequested }: NeededAuthor,
  names: string,
) {
  const rule = `Every approver (${names}) must approve`;
  const request = isRequested ? 'has requested' : 'would be requesting';
  const role = author === 'creator' ? 'created the version' : `${request} it`;
  const cause = `${rule}, but one of them ${role}, and cannot also approve it.`;
  const remedy = 'Ask a user who is not an approver to request it.';
  return `${cause} ${remedy}`;
}

function ignoredNote({ decision, why }: ApprovalProgress['ignored'][number]) {
  const subject = decision === 'approve' ? 'approval' : 'rejection';
  return `An earlier ${subject} is ignored. ${why}`;
}

export function describeRejections(rejections: readonly Approval[]): string {
  const authors = rejections.map(
    approval => `${authorName(approval)}${parenthetical(approval.comment)}`,
  );

  return `Rejected by ${formatList(
    authors,
  )}. Blocked until every rejection is withdrawn.`;
}

function approved({ approvals }: ApprovalProgress): string {
  return approvals.length === 0
    ? 'No approval required.'
    : `Approved by ${formatList(approvals.map(authorName))}.`;
}

function waiting(
  { from }: ApprovalGate,
  { approvals, missing, count }: ApprovalProgress,
  approvers: Approvers,
): string {
  if (!approvers.anyone && approvers.users.size === 0) {
    return `No eligible approvers in ${approverNames(from)}.`;
  }

  const more = approvals.length === 0 ? '' : ' more';
  const fromClause = approvers.anyone
    ? ' from any user who may promote'
    : ` from ${approverNames(from, approvers)}`;
  const tooFew =
    !approvers.anyone && approvers.users.size < count
      ? ` Cannot be met: too few eligible approvers (${approvers.users.size}).`
      : '';
  return `Waiting for ${missing}${more} ${
    missing === 1 ? 'approval' : 'approvals'
  }${fromClause}.${tooFew}`;
}

/** Lists the gate's approvers for use in a message. */
function approverNames(from: readonly string[], approvers?: Approvers): string {
  const names = from.map(ref => {
    if (ref !== 'owner') {
      return entityName(ref);
    }
    const owners = approvers?.owners.map(entityName) ?? [];
    return owners.length > 0
      ? `the owner (${formatList(owners)})`
      : "the entity's owner";
  });
  return formatList(names, 'or');
}

function unknownNote(
  { from }: ApprovalGate,
  { unknown, unowned }: Approvers,
): string[] {
  return [
    ...(unowned && from.length > 1 ? ['The entity has no owner.'] : []),
    ...(unknown.length > 0
      ? [`Not found in the catalog: ${formatList(unknown)}.`]
      : []),
  ];
}
