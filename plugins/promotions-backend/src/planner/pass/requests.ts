import {
  withCause,
  personName,
  compareInstants,
  PipelineSnapshot,
  takesPromotions,
  awaitsUpstream,
  decideTogether,
  memberDecisions,
  requirementsToOverride,
  isArtifactWait,
  localRequirementMessage,
  approvalObstacle,
  isRejection,
  isAfterRequest,
  listCautions,
  PlanToRun,
  planToRun,
  isAutomaticPromotion,
  promotionNoun,
  memberName,
  isOpen,
  isMetAtTurn,
  lacksTurn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Decision,
  Promotion,
  RequestStatus,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOutdatedByRecovery, trackRecovery } from './recovery';

/** The `gate` of the wait for an override, which can concern several gates. */
export const OVERRIDE_WAIT = '';

export interface RequestAssessment {
  request: RequestStatus;
  message: string;
  /** Absent if the stage was removed or is now a control-flow stage. */
  decision?: Decision;
  plan?: PlanToRun;
}

type Verdict = Pick<
  RequestStatus,
  'state' | 'requirements' | 'outdatedBy' | 'awaitsUpstream' | 'awaitsTurn'
> & {
  message: string;
};

/** Derives the state of a pending promotion, with its decision for the requester. */
export function assessRequest(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  now: Date,
): RequestAssessment {
  const { freight, requestedBy, request: stored } = promotion;
  const stage = snapshot.pipeline.stages.find(s => s.name === promotion.stage);
  const members = freight.flatMap(
    id => snapshot.freight.find(f => f.id === id) ?? [],
  );
  const decision =
    stage && takesPromotions(stage) && members.length === freight.length
      ? decideTogether({ snapshot, stage, members, now, requestedBy })
      : undefined;
  const plan =
    stage && decision && planToRun(snapshot, stage, promotion, decision);
  const recovery = trackRecovery(snapshot, promotion, now);
  const suspended = whySuspended(
    snapshot,
    promotion,
    plan,
    recovery.recoveredAt,
  );
  const decided = decision
    ? (findUpstreamWait(promotion, decision) ??
      findTurnWait(snapshot, promotion, decision) ??
      fromDecision(snapshot, promotion, decision))
    : unattainable(
        `Stage ${promotion.stage} no longer accepts promotions. Withdraw the request, or restore the stage.`,
      );
  // Confirming a rejected request would not help.
  const { message, ...verdict } =
    suspended && decided.state !== 'rejected' ? suspended : decided;
  // A request without a stored state has had this one since its rejection or its
  // creation.
  const since =
    stored?.state === verdict.state
      ? stored.since
      : ((stored && now.toISOString()) ??
        lastRejectionAt(openIn(decision)) ??
        promotion.createdAt);
  const { declined, renewedAt } = stored ?? {};
  return {
    request: { ...verdict, since, declined, renewedAt, ...recovery },
    message,
    decision,
    plan,
  };
}

/**
 * Sets `request` and `message` of pending promotions, and clears `request` of
 * the others.
 *
 * @param stage - Optional. Defaults to all stages.
 */
export function withRequestStates<S extends PipelineSnapshot>(
  snapshot: S,
  now: Date,
  stage?: string,
): S {
  const promotions = snapshot.promotions.map(promotion => {
    if (promotion.stage !== (stage ?? promotion.stage)) {
      return promotion;
    }
    if (promotion.phase !== 'Pending') {
      const { request, ...rest } = promotion;
      return request ? rest : promotion;
    }
    const { request, message } = assessRequest(snapshot, promotion, now);
    return message === promotion.message &&
      JSON.stringify(request) === JSON.stringify(promotion.request)
      ? promotion
      : { ...promotion, request, message };
  });
  return promotions.some((it, n) => it !== snapshot.promotions[n])
    ? { ...snapshot, promotions }
    : snapshot;
}

/** Returns the state of a request that cannot start, whatever its decision. */
function whySuspended(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  plan: PlanToRun | undefined,
  recoveredAt: string | undefined,
): Verdict | undefined {
  const { stage, request } = promotion;
  const since = `since the ${promotionNoun(promotion)} was requested`;
  if (hasStageMoved(snapshot, promotion)) {
    return unattainable(
      `${stage} has moved to another environment ${since}. Withdraw it, and request it again.`,
    );
  }
  if (request?.declined) {
    const { by, comment } = request.declined;
    const message = withCause(`Declined by ${personName(by)}`, comment);
    return { state: 'declined', message };
  }
  if (plan === 'none') {
    const message = `The plan of ${stage} has changed ${since}.`;
    return { state: 'outdated', outdatedBy: 'plan', message };
  }
  if (isOutdatedByRecovery(snapshot, promotion, recoveredAt)) {
    const message = `${stage} has recovered ${since}.`;
    return { state: 'outdated', outdatedBy: 'recovery', message };
  }
  return undefined;
}

/** Delays a request that is otherwise ready. */
function findUpstreamWait(
  promotion: Promotion,
  decision: Decision,
): Verdict | undefined {
  return decision.verdict === 'Eligible' && awaitsUpstream(promotion, decision)
    ? {
        state: 'waiting',
        awaitsUpstream: true,
        message:
          'The version has failed in an earlier stage. The promotion starts when it is healthy there again, or when a user starts it.',
      }
    : undefined;
}

/**
 * Makes a train member wait for its wave. This applies after the checks have passed
 * and before locks are taken, so that a train knows every obstacle before it starts.
 */
function findTurnWait(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  decision: Decision,
): Verdict | undefined {
  return lacksTurn(snapshot, promotion) &&
    openIn(decision).every(isMetAtTurn) &&
    !awaitsUpstream(promotion, decision)
    ? { state: 'waiting', awaitsTurn: true, message: 'Waiting for its turn.' }
    : undefined;
}

function fromDecision(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  decision: Decision,
): Verdict {
  const { request: stored, createdAt, message = '' } = promotion;
  const open = openIn(decision);
  const approvals = open.filter(({ kind }) => kind === 'approval');
  // While the catalog is down, the approvers are unknown, so the decision ignores
  // their rejections. Keep the stored state, or an outage would revive the request.
  if (snapshot.people.unavailable && approvals.length > 0 && stored) {
    const { state, requirements } = stored;
    if (['rejected', 'unattainable', 'needsOverride'].includes(state)) {
      return { state, requirements, message };
    }
  }
  const explain = (cause: Requirement | undefined) => {
    const owner = memberDecisions(decision).find(({ requirements }) =>
      requirements.some(it => it === cause),
    );
    const member =
      decision.with && snapshot.freight.find(f => f.id === owner?.freight);
    const text = cause ? localRequirementMessage(cause) : waitingFor(decision);
    return member ? `${memberName(member)}: ${text}` : text;
  };
  const overrides = asksForOverride(snapshot, promotion)
    ? requirementsToOverride(decision).map(({ id }) => id)
    : [];
  const rejection = open.find(isRejection);
  // A user who knew of the rejection has asked to override it.
  const isNewlyRejected = isAfterRequest(
    { ...promotion, createdAt: stored?.renewedAt ?? createdAt },
    lastRejectionAt(open) ?? createdAt,
    false,
  );
  if (rejection && (isNewlyRejected || overrides.length === 0)) {
    return { state: 'rejected', message: explain(rejection) };
  }
  if (overrides.length > 0) {
    const cause = open.find(({ id }) => overrides.includes(id));
    const state = 'needsOverride';
    return { state, requirements: overrides, message: explain(cause) };
  }
  const deadEnd = open.find(
    it => (it.kind === 'origin' && !isArtifactWait(it)) || approvalObstacle(it),
  );
  if (deadEnd) {
    return { ...unattainable(explain(deadEnd)), requirements: [deadEnd.id] };
  }
  const state = approvals.length > 0 ? 'needsApproval' : 'waiting';
  return {
    state,
    message:
      explain(open.find(it => !isMetAtTurn(it)) ?? open.at(0)) +
      warnOfUpstream(decision),
  };
}

/** Every reader of the stage sees the message, so it names no other stage. */
function warnOfUpstream(decision: Decision): string {
  const kinds = listCautions(decision).map(({ kind }) => kind);
  if (kinds.includes('failedUpstream')) {
    return ' Warning: the version has since failed in an earlier stage.';
  }
  return kinds.includes('unhealthyUpstream')
    ? ' Warning: an earlier stage is unhealthy with the version.'
    : '';
}

function unattainable(message: string): Verdict {
  return { state: 'unattainable', message };
}

function openIn(decision: Decision | undefined): Requirement[] {
  return (decision ? memberDecisions(decision) : [])
    .flatMap(({ requirements }) => requirements)
    .filter(isOpen);
}

function lastRejectionAt(open: Requirement[]): string | undefined {
  return open
    .flatMap(({ kind, since, approval }) =>
      kind === 'rejected'
        ? (since ?? [])
        : (approval?.rejections.map(({ at }) => at) ?? []),
    )
    .sort(compareInstants)
    .at(-1);
}

/**
 * Whether a blocked promotion asks for an override. Only a user's repair does. Any
 * other promotion is not urgent, and waits for the freeze to end.
 */
function asksForOverride(snapshot: PipelineSnapshot, promotion: Promotion) {
  return !isAutomaticPromotion(promotion) && isRepair(snapshot, promotion);
}

/**
 * Whether a promotion repairs its stage: it is a rollback or a retry, or it
 * repeats a version that was promoted to the stage or is in its desired state.
 */
function isRepair(snapshot: PipelineSnapshot, promotion: Promotion): boolean {
  const { stage: name, freight, rollback, rollbackOf, retryOf } = promotion;
  const isInStage = (id: string) =>
    snapshot.current.some(it => it.stage === name && it.freight === id) ||
    snapshot.desiredStates.some(
      it => it.stage === name && it.freight.includes(id),
    );
  return Boolean(rollback ?? rollbackOf ?? retryOf) || freight.every(isInStage);
}

/**
 * Returns whether the stage has moved to another environment since the
 * promotion was requested. Its plan must not bypass the new environment's
 * rules.
 */
export function hasStageMoved(
  snapshot: PipelineSnapshot,
  { stage: name, environment }: Promotion,
): boolean {
  const stage = snapshot.pipeline.stages.find(each => each.name === name);
  return stage !== undefined && stage.environment !== environment;
}

/** Explains why a promotion with this decision has not started. */
export function waitingFor({ requirements }: Decision): string {
  const open = requirements.find(isOpen);
  return open
    ? localRequirementMessage(open)
    : 'Waiting for the previous promotion to finish.';
}
