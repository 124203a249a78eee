import { normalizeRef } from '../../lib/normalizeRef';
import {
  Approval,
  ApprovalGate,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { own } from '../../lib/own';
import { toMillis } from '../../lib/time/instant';
import { snapshotIndex } from '../lookup/SnapshotIndex';

/** When an approval expires, in epoch milliseconds. */
export function approvalExpiry(
  { expiresAfter }: Pick<ApprovalGate, 'expiresAfter'>,
  { at }: Pick<Approval, 'at'>,
): number {
  return expiresAfter === undefined ? Infinity : toMillis(at) + expiresAfter;
}

/** Returns whether an approval has expired. Rejections never expire. */
export function hasApprovalExpired(
  gate: Pick<ApprovalGate, 'expiresAfter'>,
  approval: Pick<Approval, 'decision' | 'at'>,
  now: Date,
): boolean {
  return (
    approval.decision === 'approve' &&
    approvalExpiry(gate, approval) <= now.getTime()
  );
}

/**
 * Returns whether a user approves their own request at a gate that forbids it.
 *
 * @param requestedBy - Entity ref of the user who requested the promotion, if
 * any.
 */
export function isSelfApproval(
  gate: Pick<ApprovalGate, 'preventSelfApproval'>,
  approval: Pick<Approval, 'by' | 'decision'>,
  requestedBy: string | undefined,
): boolean {
  return (
    gate.preventSelfApproval &&
    approval.decision === 'approve' &&
    requestedBy !== undefined &&
    normalizeRef(requestedBy) === normalizeRef(approval.by)
  );
}

/**
 * Returns the user who created the freight, if their approval is a self-approval:
 * no other user has requested the promotion, and the stage has not verified it.
 */
export function creatorOf(
  { createdBy, status }: Pick<FreightWithStatus, 'createdBy' | 'status'>,
  stage: Pick<Stage, 'name' | 'environment'>,
  requestedBy = createdBy,
): string | undefined {
  const verified = own(status.verifiedIn, stage.name);
  const hasRun = verified && verified.environment === stage.environment;
  const isAlone =
    !requestedBy.startsWith('user:') ||
    normalizeRef(requestedBy) === normalizeRef(createdBy);
  return createdBy.startsWith('user:') && isAlone && !hasRun
    ? createdBy
    : undefined;
}

/**
 * Returns the entity ref of the user who requested the pending or running
 * promotion of the freight to the stage, if there is one.
 *
 * @param stage - Name of the stage.
 * @param freight - ID of the freight.
 */
export function requesterOf(
  snapshot: PipelineSnapshot,
  stage: string,
  freight: string,
): string | undefined {
  return snapshotIndex(snapshot).inFlight(stage, freight)[0]?.requestedBy;
}
