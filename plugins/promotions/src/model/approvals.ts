import {
  Approval,
  ApprovalGate,
  ApprovalProgress,
  BoardStage,
  Decision,
  FreightWithStatus,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  creatorOf,
  hasApprovalExpired,
  isOpen,
  isSelfApproval,
  isStepApprovalId,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/pages';

/** The signed-in user and all of their groups. */
export interface CurrentUser {
  ref: string;
  /** Full lowercase entity refs, including the user's own. */
  belongsTo: ReadonlySet<string>;
}

/** The approval of a gate or a step, with its progress for one freight. */
export interface GateApproval {
  gate: ApprovalGate;
  /** The gate's requirement in the decision for the freight. */
  requirement: Requirement;
  /** Approvals given before the gate was evaluated. */
  early: Approval[];
  /** The user who created the freight. Defaults to that of the requirement. */
  creator?: string;
}

/**
 * The actions available to the user on a gate, or the reason why there are
 * none.
 */
export interface ApprovalActions {
  approve: boolean;
  reject: boolean;
  /** The user's own decision, which can be withdrawn. */
  mine?: Approval;
  why?: 'forbidden' | 'notAsked' | 'ownRequest' | 'ownVersion';
}

/** Returns the rules and decisions of a requirement, if it is an approval. */
export function gateApprovalOf(
  stage: BoardStage,
  requirement: Requirement,
  freight?: FreightWithStatus,
): GateApproval | undefined {
  const { id, approval, details } = requirement;
  if (approval && isStepApprovalId(id)) {
    const { count, from } = approval;
    const preventSelfApproval = details?.preventSelfApproval !== false;
    return {
      gate: { kind: 'approval', name: id, count, from, preventSelfApproval },
      requirement,
      early: [],
    };
  }
  const gate = stage.gates.find(each => each.id === id)?.gate;
  if (gate?.kind !== 'approval') {
    return undefined;
  }
  const place = { name: stage.name, environment: stage.environment?.name };
  const creator =
    freight && creatorOf(freight, place, requesterOf(stage, freight.id));
  const early = (approval ? [] : (freight?.status.approvals ?? [])).filter(
    it => it.stage === stage.name && it.gate === id,
  );
  return { gate, requirement, early, creator };
}

/**
 * Returns the approvers of a gate. Empty means any user who may promote.
 */
export function approversOf(
  { gate, requirement }: GateApproval,
  owners: string[],
): string[] {
  const who = requirement.who ?? gate.from;
  return who
    .filter(name => !name.startsWith('permission:'))
    .flatMap(name => (name === 'owner' ? owners : name));
}

/**
 * Returns the actions that the user can take on a gate. The backend enforces
 * the same rules; this only hides buttons that would fail.
 */
export function approvalActions(options: {
  gateApproval: GateApproval;
  me: CurrentUser;
  owners: string[];
  /** The user's permissions in the stage. */
  permissions: Pick<BoardStage['permissions'], 'approve' | 'promote'>;
  /** Requester of the pending promotion, if any. */
  requestedBy: string | undefined;
  now: Date;
}): ApprovalActions {
  const { gateApproval, me, owners, permissions, requestedBy, now } = options;
  const none = { approve: false, reject: false };
  if (!permissions.approve) {
    return { ...none, why: 'forbidden' };
  }
  const ref = me.ref.toLowerCase();
  const mine =
    ownDecision(gateApproval.requirement.approval, ref) ??
    gateApproval.early.find(({ by }) => by.toLowerCase() === ref);
  if (gateApproval.gate.from.length === 0 && !permissions.promote) {
    return { ...none, mine, why: 'forbidden' };
  }
  const people = approversOf(gateApproval, owners);
  if (
    people.length > 0 &&
    !people.some(name => me.belongsTo.has(name.toLowerCase()))
  ) {
    return { ...none, mine, why: 'notAsked' };
  }
  const reject = mine?.decision !== 'reject';
  const { gate, requirement } = gateApproval;
  const isMe = (author: string | undefined) =>
    isSelfApproval(gate, { by: ref, decision: 'approve' }, author);
  if (isMe(requestedBy)) {
    return { approve: false, reject, mine, why: 'ownRequest' };
  }
  if (isMe(gateApproval.creator ?? requirement.approval?.creator)) {
    return { approve: false, reject, mine, why: 'ownVersion' };
  }
  return {
    // A stale or expired approval can be given again.
    approve:
      mine?.decision !== 'approve' ||
      mine.stale === true ||
      hasApprovalExpired(gate, mine, now),
    reject,
    mine,
  };
}

/** Returns a user's latest decision, even if it is ignored. */
function ownDecision(
  progress: ApprovalProgress | undefined,
  ref: string,
): Approval | undefined {
  return (
    progress &&
    [...progress.approvals, ...progress.rejections, ...progress.ignored].find(
      ({ by }) => by.toLowerCase() === ref.toLowerCase(),
    )
  );
}

/**
 * Returns the requester of the pending or running promotion of the freight.
 *
 * @param gate - If this is a step's approval, the last promotion is searched
 * too, because a task's step requests approval after the promotion has ended.
 */
export function requesterOf(
  stage: Pick<BoardStage, 'promotion' | 'queue' | 'lastPromotion'>,
  freight: string,
  gate = '',
): string | undefined {
  const ended = isStepApprovalId(gate) ? stage.lastPromotion : undefined;
  return [stage.promotion, ...stage.queue, ended].find(promotion =>
    promotion?.freight.includes(freight),
  )?.requestedBy;
}

/** Counts the missing approvals across all gates of a decision. */
export function missingApprovals(decision: Decision): number {
  return decision.requirements
    .filter(isOpen)
    .reduce((sum, { approval }) => sum + (approval?.missing ?? 0), 0);
}

/** Whether a request for the freight, or its set, would wait for approval. */
export function needsApproval(decision: Decision): boolean {
  return memberDecisions(decision).some(own => missingApprovals(own) > 0);
}
