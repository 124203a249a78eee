import { normalizeRef } from '../../../lib/normalizeRef';
import {
  approvalExpiry,
  creatorOf,
  isSelfApproval,
} from '../../decision/approvals';
import { compareApprovals } from '../../decision/gateDecisions';
import { Approvers, isApprover } from '../../lookup/approvers';
import { SnapshotIndex } from '../../lookup/SnapshotIndex';
import {
  Approval,
  ApprovalGate,
  approvalIncidentKey,
  ApprovalProgress,
} from '../../../model';
import { changesSince, coversPlan, isStale } from '../../releasePlan/binding';
import { own } from '../../../lib/own';
import { formatRoundedDuration } from '../../../lib/sentences';
import { toInstant } from '../../../lib/time/instant';
import { GateResult, GateContext, GateRule } from '../GateRule';
import { approvalMessage, Author, DENIED_MESSAGE } from './message';

/** The `who` of a gate that lists no approvers. */
const APPROVE_PERMISSION = 'permission:promotions.gate.approve';

const TOO_FEW = { approvals: [], rejections: [], missing: 1 };

/**
 * Met when enough distinct approvers have approved the freight for the stage
 * and none has rejected it. Only each user's latest decision counts, and an
 * approval counts only for its plan. Decisions of other users are ignored.
 * Waits while the approvers cannot be resolved.
 */
export const approvalRule: GateRule<ApprovalGate> = {
  class: 'people',
  evaluate(gate, context) {
    const { unavailable } = context.index.snapshot.people;
    if (gate.from.length > 0 && unavailable !== undefined) {
      return approversUnavailable(gate, context, unavailable);
    }
    const { index, stage, freight } = context;
    return index.approvals(stage.name, freight.id).length === 0 &&
      !excludedCreator(gate, context) &&
      !neededAuthor(gate, context) &&
      listDenied(context).length === 0
      ? evaluateUndecided(gate, context)
      : evaluateDecisions(gate, context);
  },
  probe(gate, context) {
    const { index, stage, freight } = context;
    const { unavailable } = index.snapshot.people;
    const entry = index.approvals(stage.name, freight.id);
    const known = gate.from.length === 0 || unavailable === undefined;
    if (!known || entry.length === 0) {
      return approvalRule.evaluate(gate, context);
    }
    // Too few approvals, no matter who gave them.
    const progress =
      entry.length < gate.count && entry.every(isApproval)
        ? TOO_FEW
        : progressOf(gate, context);
    return statusOf(gate, progress, index.approvers(gate.from));
  },
};

function isApproval({ decision }: Approval): boolean {
  return decision === 'approve';
}

/** Results for freight without any decisions, per snapshot. */
const undecidedResults = new WeakMap<
  SnapshotIndex,
  Map<ApprovalGate, GateResult>
>();

/** Cached, because the result is the same for all such freight. */
function evaluateUndecided(
  gate: ApprovalGate,
  context: GateContext,
): GateResult {
  let byGate = undecidedResults.get(context.index);
  if (!byGate) {
    byGate = new Map();
    undecidedResults.set(context.index, byGate);
  }
  let result = byGate.get(gate);
  if (!result) {
    result = Object.freeze(evaluateDecisions(gate, context));
    byGate.set(gate, result);
  }
  return result;
}

function evaluateDecisions(
  gate: ApprovalGate,
  context: GateContext,
): GateResult {
  const approvers = context.index.approvers(gate.from);
  const progress = progressOf(gate, context);
  const { approvals, rejections, missing } = progress;
  const excluded = neededAuthor(gate, context);
  const creator = excludedCreator(gate, context);
  const isDenied = lacksPermittedApprovers(gate, progress, context);
  const unattainable =
    missing > 0 &&
    !approvers.anyone &&
    (approvers.users.size < gate.count || excluded !== undefined || isDenied);
  const status = statusOf(gate, progress, approvers);
  // Undefined if there are too few approvals.
  const last = approvals[Math.max(0, gate.count - 1)];
  const since = (rejections[0] ?? last)?.at;
  return {
    ...status,
    message: isDenied
      ? DENIED_MESSAGE
      : approvalMessage(
          gate,
          progress,
          approvers,
          excluded && { author: excluded, isRequested: isRequested(context) },
        ),
    ...(since ? { since } : {}),
    who: approvers.anyone ? [APPROVE_PERMISSION] : approvers.named,
    approval: {
      ...progress,
      ignored: withChanges(progress, context),
      ...(creator && { creator }),
      ...(unattainable && { unattainable }),
    },
  };
}

/** Lists the invited users whom the permission policy was seen to deny. */
function listDenied({ index, stage, freight, id }: GateContext): string[] {
  const key = approvalIncidentKey({ freight: freight.id, gate: id });
  const incident = index.snapshot.incidents?.find(
    it => it.stage === stage.name && it.key === key,
  );
  return incident?.denied ?? [];
}

/** Whether too few approvers remain without those whom the permission policy denies. */
function lacksPermittedApprovers(
  gate: ApprovalGate,
  { approvals, rejections, missing }: ApprovalProgress,
  context: GateContext,
): boolean {
  const { users } = context.index.approvers(gate.from);
  const denied = listDenied(context).filter(user => users.has(user));
  if (denied.length === 0 || rejections.length > 0) {
    return false;
  }
  const authors = gate.preventSelfApproval
    ? [context.requestedBy, excludedCreator(gate, context)]
    : [];
  const unavailable = [
    ...denied,
    ...authors,
    ...approvals.map(it => it.by),
  ].map(ref => normalizeRef(ref ?? ''));
  return (
    [...users].filter(user => !unavailable.includes(user)).length < missing
  );
}

/** Returns the creator of the freight, if that is an approver who may not approve. */
function excludedCreator(
  gate: ApprovalGate,
  { index, stage, freight: { id }, requestedBy }: GateContext,
): string | undefined {
  // For a step approval, the context has only the stage's name and the freight's ID, so look up
  // the full records.
  const freight = gate.preventSelfApproval && index.freight(id);
  const creator =
    freight &&
    creatorOf(freight, index.stage(stage.name) ?? stage, requestedBy);
  return creator && isApprover(index.approvers(gate.from), creator)
    ? creator
    : undefined;
}

/**
 * Returns the requester or creator without whose approval there are too few approvers, although
 * `preventSelfApproval` forbids it.
 */
function neededAuthor(
  gate: ApprovalGate,
  context: GateContext,
): Author | undefined {
  const { users } = context.index.approvers(gate.from);
  if (!gate.preventSelfApproval || users.size !== gate.count) {
    return undefined;
  }
  if (users.has(normalizeRef(context.requestedBy ?? ''))) {
    return 'requester';
  }
  return users.has(normalizeRef(excludedCreator(gate, context) ?? ''))
    ? 'creator'
    : undefined;
}

function withChanges(
  { ignored }: ApprovalProgress,
  { index, stage, freight }: GateContext,
): ApprovalProgress['ignored'] {
  return ignored.map(entry =>
    entry.stale
      ? {
          ...entry,
          changes: changesSince(index.snapshot, stage, freight, entry.plan),
        }
      : entry,
  );
}

function statusOf(
  gate: ApprovalGate,
  {
    approvals,
    rejections,
    missing,
  }: Pick<ApprovalProgress, 'approvals' | 'rejections' | 'missing'>,
  { anyone, users }: Approvers,
): Pick<GateResult, 'status' | 'until'> {
  if (rejections.length > 0) {
    return { status: 'Unmet' };
  }
  if (missing > 0) {
    return { status: anyone || users.size > 0 ? 'Waiting' : 'Unmet' };
  }
  const until = endOf(gate, approvals);
  return until === Infinity
    ? { status: 'Met' }
    : { status: 'Met', until: toInstant(until) };
}

/** The approvers cannot be resolved, so no decision counts. */
function approversUnavailable(
  gate: ApprovalGate,
  context: GateContext,
  why: string,
): GateResult {
  const { count, from } = gate;
  return {
    status: 'Waiting',
    message: `Cannot resolve the approvers. ${why}`,
    who: context.index.approvers(from).named,
    approval: {
      count,
      missing: count,
      from,
      approvals: [],
      rejections: [],
      ignored: latestPerUser(context).map(entry => ({
        ...entry,
        why: 'The approvers are unknown.',
      })),
      unknown: [],
    },
  };
}

function progressOf(
  gate: ApprovalGate,
  context: GateContext,
): ApprovalProgress {
  const { index, now } = context;
  const approvers = index.approvers(gate.from);
  const approvals: Approval[] = [];
  const rejections: Approval[] = [];
  const ignored: ApprovalProgress['ignored'] = [];
  for (const entry of latestPerUser(context)) {
    const why = whyIgnored(gate, entry, context);
    if (why !== undefined) {
      ignored.push({ ...entry, why });
    } else if (entry.decision === 'reject') {
      rejections.push(entry);
    } else if (approvalExpiry(gate, entry) <= now) {
      const age = formatRoundedDuration(gate.expiresAfter ?? 0);
      ignored.push({
        ...entry,
        why: `It has expired: approvals are valid for ${age}.`,
      });
    } else if (
      isStale(index.snapshot, entry) &&
      !coversReturn(gate, entry, context)
    ) {
      ignored.push({
        ...entry,
        stale: true,
        why: 'Stale: the plan has changed.',
      });
    } else {
      approvals.push(entry);
    }
  }
  return {
    count: gate.count,
    missing: Math.max(0, gate.count - approvals.length),
    from: gate.from,
    approvals,
    rejections,
    ignored,
    unknown: approvers.unknown,
  };
}

/**
 * Whether an approval of an outdated plan still counts when the stage returns to its freight.
 * It does if this gate has since approved the current steps for a later release in the stage.
 */
function coversReturn(
  gate: ApprovalGate,
  entry: Approval,
  context: GateContext,
): boolean {
  const { index, stage, freight, now, isReturn } = context;
  const verified = isReturn && own(freight.status.verifiedIn, stage.name);
  if (!verified) {
    return false;
  }
  return index
    .promotions(stage.name)
    .filter(({ startedAt = '' }) => startedAt >= verified.verifiedAt)
    .some(({ freight: ids, requestedBy }) =>
      ids.some(id => {
        const released = {
          ...context,
          freight: index.freight(id)!,
          requestedBy,
        };
        const valid = (released.freight ? latestPerUser(released) : []).filter(
          later =>
            isApproval(later) &&
            whyIgnored(gate, later, released) === undefined &&
            approvalExpiry(gate, later) > now &&
            coversPlan(index.snapshot, context, { own: entry, later }),
        );
        return valid.length >= gate.count;
      }),
    );
}

/** Each user's latest decision, oldest first. */
function latestPerUser({ index, stage, freight, id }: GateContext): Approval[] {
  const sorted = index
    .approvals(stage.name, freight.id)
    .filter(({ gate }) => gate === id)
    .sort(compareApprovals);
  const latest = new Map(sorted.map(entry => [normalizeRef(entry.by), entry]));
  return sorted.filter(entry => latest.get(normalizeRef(entry.by)) === entry);
}

/**
 * Whether the freight has an open promotion. Otherwise, the decision is hypothetical, and
 * `requestedBy` is only the user who queries it.
 */
function isRequested({ index, stage, freight }: GateContext): boolean {
  return index.inFlight(stage.name, freight.id).length > 0;
}

/** Returns why a decision is ignored, if it is. */
function whyIgnored(
  gate: ApprovalGate,
  entry: Approval,
  context: GateContext,
): string | undefined {
  const { index, requestedBy } = context;
  if (!isApprover(index.approvers(gate.from), entry.by)) {
    return 'Its author is no longer an approver.';
  }
  if (isSelfApproval(gate, entry, requestedBy)) {
    return isRequested(context)
      ? 'Requesters cannot approve their own promotion.'
      : 'It counts once another user requests the promotion.';
  }
  return isSelfApproval(gate, entry, excludedCreator(gate, context))
    ? 'The creator of a version can approve only the request of another user.'
    : undefined;
}

/** When enough approvals have expired that the gate is no longer met. */
function endOf(gate: ApprovalGate, approvals: readonly Approval[]): number {
  // Approvals expire oldest first. With a count of 0, the gate never expires.
  const last = approvals[approvals.length - gate.count];
  return last ? approvalExpiry(gate, last) : Infinity;
}
