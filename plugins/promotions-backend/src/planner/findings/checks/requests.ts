import {
  listOpenReleases,
  isLiveRequest,
  RequestState,
  FINDINGS,
  memberDecisions,
  isRollbackPromotion,
  aboutPromotion,
  Check,
  currentIds,
  Draft,
  draft,
  awaitsUser,
  mayBeStuck,
  findQueuedRollback,
  requestKind,
  KINDS_BY_STATE,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';

/** Reports the state of each pending promotion. */
export const checkRequests: Check = facts =>
  facts.queue.flatMap(promotion => {
    const isAwaited = promotion.freight.some(id =>
      facts.awaitingApproval.includes(id),
    );
    // A request has no state until its first pass.
    const state =
      promotion.request?.state ?? (isAwaited ? 'needsApproval' : 'waiting');
    const finding = findingOf(promotion, state);
    if (state === 'waiting' && promotion === findQueuedRollback(facts)) {
      return { ...finding, needs: 'owners' as const };
    }
    return state === 'needsOverride' && isAwaited
      ? [finding, { ...findingOf(promotion, 'needsApproval'), cause: {} }]
      : finding;
  });

function findingOf(promotion: Promotion, state: RequestState): Draft {
  const { kind, ofRollback = kind } = KINDS_BY_STATE[state];
  const { needs } = FINDINGS[kind];
  const { request, message, trigger } = promotion;
  const declined = state === 'declined' && request?.declined;
  return draft(isRollbackPromotion(promotion) ? ofRollback : kind, {
    ...aboutPromotion(promotion),
    since: request?.since ?? promotion.createdAt,
    cause: declined
      ? { by: declined.by, message: declined.comment }
      : { message },
    needs: needs === 'requester' && trigger === 'policy' ? 'owners' : needs,
    gate: request?.requirements?.at(0),
  });
}

/** Reports the approvals of steps, and of versions that a policy would promote. */
export const checkApprovals: Check = facts => {
  const { queue, awaitingApproval, blockedApprovals = [] } = facts;
  const all = [...blockedApprovals.map(it => it.freight), ...awaitingApproval];
  // The approval of a step or a task is about the whole set of its release.
  const setOf = (id: string) => {
    const release = listOpenReleases(facts).find(({ subject }) =>
      subject.freight.includes(id),
    );
    return [...new Set([id, ...(release?.subject.freight ?? [])])];
  };
  return [...new Set(all)]
    .filter(id => !queue.some(({ freight }) => freight.includes(id)))
    .map(id => {
      const blocked = blockedApprovals.find(({ freight }) => freight === id);
      return blocked
        ? draft(requestKind(blocked.state), {
            freight: [id],
            since: blocked.since,
            cause: { message: blocked.message },
            needs: 'owners',
            gate: blocked.gate,
          })
        : draft('needsApproval', { freight: setOf(id) });
    });
};

/** Reports a version that is ready, but would only queue behind a stuck promotion. */
export const checkBehindPromotion: Check = facts => {
  const { suggestion, queue, dryRun, promotion } = facts;
  if (!mayBeStuck(facts)) {
    return [];
  }
  const requested = queue.find(
    it => isLiveRequest(it) && it.decision.verdict === 'Eligible',
  );
  const taken = [...currentIds(facts), ...promotion!.freight];
  const suggested =
    suggestion?.verdict === 'Eligible'
      ? memberDecisions(suggestion).map(it => it.freight)
      : [];
  const isNext =
    suggested.some(id => !taken.includes(id)) &&
    dryRun?.wouldQueue(suggested, false);
  return requested || isNext
    ? [
        draft('behindPromotion', {
          freight: requested?.freight ?? suggested,
          ...(awaitsUser(facts) && { needs: 'owners' }),
        }),
      ]
    : [];
};
