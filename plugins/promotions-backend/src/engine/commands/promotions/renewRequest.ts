import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  acceptUpstreamFailure,
  isMergeAwaitingUpstream,
  isOpen,
  isRollbackPromotion,
  memberDecisions,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { assessRequest } from '../../../planner/pass/requests';
import { Actor } from '../../callers';
import { PromotionIntent } from './intent';
import { EngineSnapshot } from '../../administration/rules';

/** The effect of a second request on a promotion that is still open. */
type Renewal = { next: EngineSnapshot } & (
  | { kind: 'unchanged' }
  /** It could not start as it was, and now waits again as the caller's request. */
  | { kind: 'confirmed' }
  /** The caller becomes the requester, so that the first requester may approve it. */
  | { kind: 'takenOver' }
  | { kind: 'refused'; message: string }
);

type Assessed = ReturnType<typeof assessRequest>;

/** Makes the caller the requester of a pending promotion, if that lets it proceed. */
export function renewRequest(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  options: { intent: PromotionIntent; actor: Actor; now: Date },
): Renewal {
  const { intent, actor, now } = options;
  if (promotion.phase !== 'Pending') {
    return { kind: 'unchanged', next: snapshot };
  }
  const present = assessRequest(snapshot, promotion, now);
  const renewed = {
    ...asNewRequest(promotion, present, actor, now),
    reason: intent.reason ?? promotion.reason,
  };
  const ifRenewed = assessRequest(replace(snapshot, renewed), renewed, now);
  const refused: Renewal = {
    kind: 'refused',
    next: snapshot,
    message: `${present.message} Withdraw the request, and make it again.`,
  };

  // The override was declined, possibly after this caller opened the dialog.
  if (intent.ifBlocked.kind === 'override' && promotion.request?.declined) {
    return refused;
  }
  if (isConfirmation(intent, promotion, present, ifRenewed)) {
    // A script that merely runs again must not undo a decline or a rejection.
    const repeatsOwnRequest =
      actor.ref === promotion.requestedBy &&
      present.request.state !== 'outdated' &&
      !('gates' in intent.ifBlocked);
    return repeatsOwnRequest
      ? refused
      : {
          kind: 'confirmed',
          next: record(snapshot, promotion, renewed, {
            verb: 'Confirmed',
            actor,
            now,
          }),
        };
  }
  // Requesters cannot approve their own request, so one from the only approver is stuck.
  if (
    intent.ifWaiting !== 'refuse' &&
    lacksApprovers(present) &&
    !lacksApprovers(ifRenewed)
  ) {
    const takenOver = withRequester(promotion, actor);
    const next = record(snapshot, promotion, takenOver, {
      verb: 'Took over',
      actor,
      now,
    });
    return { kind: 'takenOver', next };
  }
  return { kind: 'unchanged', next: snapshot };
}

/**
 * Continues a promotion that waits for an earlier stage: a pending one starts, and the
 * pull request of a running one may be merged. The requester stays, so that the
 * approval of a user who starts it still counts.
 */
export function startDespiteUpstream(
  snapshot: EngineSnapshot,
  id: string,
  { intent, actor, now }: { intent: PromotionIntent; actor: Actor; now: Date },
): EngineSnapshot {
  const promotion = snapshot.promotions.find(it => it.id === id)!;
  const { request, decision } = assessRequest(snapshot, promotion, now);
  const isPending = promotion.phase === 'Pending';
  const isWaiting = isPending
    ? request.awaitsUpstream
    : isMergeAwaitingUpstream(promotion);
  // Only a deliberate request continues despite the failure in the earlier stage. A CI job that
  // runs again has not seen that failure, and neither has a caller that is willing to wait.
  const isDeliberate =
    (isPending && actor.kind === 'person' && intent.ifWaiting === 'refuse') ||
    intent.ifWaiting === 'confirm' ||
    (isPending && 'gates' in intent.ifBlocked);
  if (!isWaiting || !decision || !isDeliberate) {
    return snapshot;
  }
  const renewed = isPending
    ? {
        ...promotion,
        decision,
        request: { ...request, awaitsUpstream: undefined },
      }
    : acceptUpstreamFailure(promotion, decision);
  return record(snapshot, promotion, renewed, {
    verb: 'Confirmed',
    actor,
    now,
  });
}

/** Whether the promotion cannot start as it is, and the request says that it is still wanted. */
function isConfirmation(
  { goal, ifBlocked }: PromotionIntent,
  promotion: Promotion,
  { request: present }: Assessed,
  { request: ifRenewed }: Assessed,
): boolean {
  if (goal.kind === 'forwardOnly' && isRollbackPromotion(promotion)) {
    return false;
  }
  if (present.state === 'declined' || present.outdatedBy === 'recovery') {
    return true;
  }
  // An approver has rejected it, and the caller asks to override that approval.
  return (
    present.state === 'rejected' &&
    ifRenewed.state === 'needsOverride' &&
    ['requestOverride', 'overrideDespiteDecline'].includes(ifBlocked.kind)
  );
}

function lacksApprovers({ decision }: Assessed): boolean {
  return (decision ? memberDecisions(decision) : [])
    .flatMap(({ requirements }) => requirements)
    .some(it => isOpen(it) && it.approval?.unattainable);
}

function withRequester(promotion: Promotion, actor: Actor): Promotion {
  return { ...promotion, requestedBy: actor.ref, trigger: actor.kind };
}

function asNewRequest(
  promotion: Promotion,
  { request: { hadProblem, recoveredAt } }: Assessed,
  actor: Actor,
  now: Date,
): Promotion {
  const at = now.toISOString();
  return {
    ...withRequester(promotion, actor),
    ...(promotion.rollback && {
      rollback: { ...promotion.rollback, calledOff: undefined },
    }),
    request: {
      state: 'waiting',
      since: at,
      renewedAt: at,
      // The caller has seen the recovery, so it must not outdate the request again.
      hadProblem: recoveredAt ? undefined : hadProblem,
    },
  };
}

function replace(snapshot: EngineSnapshot, changed: Promotion): EngineSnapshot {
  const promotions = snapshot.promotions.map(it =>
    it.id === changed.id ? changed : it,
  );
  return { ...snapshot, promotions };
}

function record(
  snapshot: EngineSnapshot,
  previous: Promotion,
  changed: Promotion,
  {
    verb,
    actor,
    now,
  }: { verb: 'Confirmed' | 'Took over'; actor: Actor; now: Date },
): EngineSnapshot {
  return appendTimeline(replace(snapshot, changed), {
    at: now.toISOString(),
    kind: 'promotion.confirmed',
    actor: actor.ref,
    stage: previous.stage,
    freight: previous.freight[0],
    promotionId: previous.id,
    message: `${verb} the ${promotionName(snapshot, previous)}.`,
    data: { previousRequester: previous.requestedBy },
  });
}
