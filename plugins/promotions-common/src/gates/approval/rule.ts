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

/** Who meets a gate that names nobody: whoever has it. */
const APPROVE_PERMISSION = 'permission:promotions.gate.approve';

const TOO_FEW = { approvals: [], rejections: [], missing: 1 };

/**
 * Met when enough different people of those whom the gate names have approved
 * the freight for the stage, and none of them rejects it. Each person's latest
 * decision counts, an approval only for its plan. What people outside of them say counts neither way. While
 * nobody knows who they are, it waits.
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
    // Whoever they are, fewer than it asks for are not enough.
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

/** Of a snapshot: what there is to say of freight that nobody has spoken of. */
const silence = new WeakMap<SnapshotIndex, Map<ApprovalGate, GateAnswer>>();

/** The same for all freight, of which there is much. */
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
  // Without enough of them there is none of that number.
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

/** Whose decisions count is not known: none of them does, neither way. */
function notKnown(
  gate: ApprovalGate,
  question: GateQuestion,
  why: string,
): GateAnswer {
  const { count, from } = gate;
  return {
    status: 'Waiting',
    message: `The approvers are not known now. ${why}`,
    who: question.index.approvers(from).named,
    approval: {
      count,
      missing: count,
      from,
      approvals: [],
      rejections: [],
      ignored: latestOfEach(question).map(said => ({
        ...said,
        why: `It is not known now whether ${personIn(said)} is an approver.`,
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
        why: `The approval of ${personIn(said)} expired after ${age}.`,
      });
    } else if (isStale(index.snapshot, said)) {
      ignored.push({
        ...said,
        stale: true,
        why: `The approval of ${personIn(
          said,
        )} is stale: the plan has changed.`,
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

/** The oldest first. */
function latestOfEach({ index, stage, freight, id }: GateQuestion): Approval[] {
  const sorted = index
    .approvals(stage.name, freight.id)
    .filter(({ gate }) => gate === id)
    .sort(compareApprovals);
  const latest = new Map(sorted.map(said => [asKept(said.by), said]));
  return sorted.filter(said => latest.get(asKept(said.by)) === said);
}

/** A sentence, where it counts neither way. */
function ignoredWhy(
  gate: ApprovalGate,
  said: Approval,
  { index, requestedBy }: GateQuestion,
): string | undefined {
  if (!isApprover(index.approvers(gate.from), said.by)) {
    return `${personIn(said)} is not an approver for this gate.`;
  }
  return isSelfApproval(gate, said, requestedBy)
    ? `${personIn(said)} cannot approve a promotion of their own.`
    : undefined;
}

/** When so many have expired that there are not enough. */
function endOf(gate: ApprovalGate, approvals: readonly Approval[]): number {
  // All expire after the same time, the oldest first. Of what asks for none,
  // there is none that ends it.
  const last = approvals[approvals.length - gate.count];
  return last ? approvalExpiry(gate, last) : Infinity;
}
