import { approvalExpiry, isSelfApproval } from '../../decision/approvals';
import { compareApprovals } from '../../decision/gateDecisions';
import { Approvers, asKept, isApprover } from '../../decision/approvers';
import { SnapshotIndex } from '../../decision/SnapshotIndex';
import { Approval, ApprovalGate, ApprovalProgress } from '../../model';
import { changesSince, isStale } from '../../releasePlan/binding';
import { roughly } from '../../support/sentences';
import { toInstant } from '../../time/instant';
import { GateAnswer, GateQuestion, GateRule } from '../GateRule';
import { approvalMessage, personIn } from './message';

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
  evaluate(gate, question) {
    const { unavailable } = question.index.snapshot.people;
    if (gate.from.length > 0 && unavailable !== undefined) {
      return notKnown(gate, question, unavailable);
    }
    const { index, stage, freight } = question;
    return index.approvals(stage.name, freight.id).length === 0
      ? unheard(gate, question)
      : heard(gate, question);
  },
  probe(gate, question) {
    const { index, stage, freight } = question;
    const { unavailable } = index.snapshot.people;
    const said = index.approvals(stage.name, freight.id);
    const known = gate.from.length === 0 || unavailable === undefined;
    if (!known || said.length === 0) {
      return approvalRule.evaluate(gate, question);
    }
    // Too few approvals, no matter who gave them.
    const progress =
      said.length < gate.count && said.every(isApproval)
        ? TOO_FEW
        : progressOf(gate, question);
    return statusOf(gate, progress, index.approvers(gate.from));
  },
};

function isApproval({ decision }: Approval): boolean {
  return decision === 'approve';
}

/** Results for freight without any decisions, per snapshot. */
const silence = new WeakMap<SnapshotIndex, Map<ApprovalGate, GateAnswer>>();

/** Cached, because the result is the same for all such freight. */
function unheard(gate: ApprovalGate, question: GateQuestion): GateAnswer {
  let ofIndex = silence.get(question.index);
  if (!ofIndex) {
    ofIndex = new Map();
    silence.set(question.index, ofIndex);
  }
  let answer = ofIndex.get(gate);
  if (!answer) {
    answer = Object.freeze(heard(gate, question));
    ofIndex.set(gate, answer);
  }
  return answer;
}

function heard(gate: ApprovalGate, question: GateQuestion): GateAnswer {
  const approvers = question.index.approvers(gate.from);
  const progress = progressOf(gate, question);
  const { approvals, rejections } = progress;
  const status = statusOf(gate, progress, approvers);
  // Undefined if there are too few approvals.
  const last = approvals[Math.max(0, gate.count - 1)];
  const since = (rejections[0] ?? last)?.at;
  return {
    ...status,
    message: approvalMessage(gate, progress, approvers),
    ...(since ? { since } : {}),
    who: approvers.anyone ? [APPROVE_PERMISSION] : approvers.named,
    approval: { ...progress, ignored: withChanges(progress, question) },
  };
}

function withChanges(
  { ignored }: ApprovalProgress,
  { index, stage, freight }: GateQuestion,
): ApprovalProgress['ignored'] {
  return ignored.map(said =>
    said.stale
      ? {
          ...said,
          changes: changesSince(index.snapshot, stage, freight, said.plan),
        }
      : said,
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
): Pick<GateAnswer, 'status' | 'until'> {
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
function notKnown(
  gate: ApprovalGate,
  question: GateQuestion,
  why: string,
): GateAnswer {
  const { count, from } = gate;
  return {
    status: 'Waiting',
    message: `Cannot resolve the approvers. ${why}`,
    who: question.index.approvers(from).named,
    approval: {
      count,
      missing: count,
      from,
      approvals: [],
      rejections: [],
      ignored: latestOfEach(question).map(said => ({
        ...said,
        why: `Cannot verify that ${personIn(said)} is an approver.`,
      })),
      unknown: [],
    },
  };
}

function progressOf(
  gate: ApprovalGate,
  question: GateQuestion,
): ApprovalProgress {
  const { index, now } = question;
  const approvers = index.approvers(gate.from);
  const approvals: Approval[] = [];
  const rejections: Approval[] = [];
  const ignored: ApprovalProgress['ignored'] = [];
  for (const said of latestOfEach(question)) {
    const why = ignoredWhy(gate, said, question);
    if (why !== undefined) {
      ignored.push({ ...said, why });
    } else if (said.decision === 'reject') {
      rejections.push(said);
    } else if (approvalExpiry(gate, said) <= now) {
      const age = roughly(gate.expiresAfter ?? 0);
      ignored.push({
        ...said,
        why: `${personIn(said)}'s approval expired after ${age}.`,
      });
    } else if (isStale(index.snapshot, said)) {
      ignored.push({
        ...said,
        stale: true,
        why: `${personIn(said)}'s approval is stale: the plan has changed.`,
      });
    } else {
      approvals.push(said);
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

/** Each user's latest decision, oldest first. */
function latestOfEach({ index, stage, freight, id }: GateQuestion): Approval[] {
  const sorted = index
    .approvals(stage.name, freight.id)
    .filter(({ gate }) => gate === id)
    .sort(compareApprovals);
  const latest = new Map(sorted.map(said => [asKept(said.by), said]));
  return sorted.filter(said => latest.get(asKept(said.by)) === said);
}

/** Returns why a decision is ignored, if it is. */
function ignoredWhy(
  gate: ApprovalGate,
  said: Approval,
  { index, requestedBy }: GateQuestion,
): string | undefined {
  if (!isApprover(index.approvers(gate.from), said.by)) {
    return `${personIn(said)} is not an approver for this gate.`;
  }
  return isSelfApproval(gate, said, requestedBy)
    ? `${personIn(said)} cannot approve their own promotion.`
    : undefined;
}

/** When enough approvals have expired that the gate is no longer met. */
function endOf(gate: ApprovalGate, approvals: readonly Approval[]): number {
  // Approvals expire oldest first. With a count of 0, the gate never expires.
  const last = approvals[approvals.length - gate.count];
  return last ? approvalExpiry(gate, last) : Infinity;
}
