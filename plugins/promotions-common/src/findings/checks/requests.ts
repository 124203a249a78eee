import { listOpenReleases } from '../../execution/releases';
import { FindingKind, Promotion, RequestState } from '../../model';
import { isRollbackPromotion } from '../../rules/rollbackMarks';
import { aboutPromotion, Check, Draft, draft } from '../Draft';

interface Row extends Pick<Draft, 'needs'> {
  kind: FindingKind;
  ofRollback?: FindingKind;
}

const BY_STATE: Record<RequestState, Row> = {
  waiting: { kind: 'queued', ofRollback: 'rollbackRequested', needs: 'nobody' },
  needsApproval: {
    kind: 'needsApproval',
    ofRollback: 'rollbackNeedsApproval',
    needs: 'approvers',
  },
  needsOverride: { kind: 'needsOverride', needs: 'administrators' },
  rejected: { kind: 'requestRejected', needs: 'requester' },
  declined: { kind: 'requestDeclined', needs: 'requester' },
  unattainable: { kind: 'requestUnattainable', needs: 'owners' },
  outdated: { kind: 'requestOutdated', needs: 'requester' },
};

export function requestKind(state: RequestState): FindingKind {
  return BY_STATE[state].kind;
}

/** Reports the state of each pending promotion. */
export const checkRequests: Check = ({ queue, awaitingApproval }) =>
  queue.flatMap(promotion => {
    const isAwaited = promotion.freight.some(id =>
      awaitingApproval.includes(id),
    );
    // A request of an earlier version has no state until the next pass.
    const state =
      promotion.request?.state ?? (isAwaited ? 'needsApproval' : 'waiting');
    const finding = findingOf(promotion, state);
    return state === 'needsOverride' && isAwaited
      ? [finding, { ...findingOf(promotion, 'needsApproval'), cause: {} }]
      : finding;
  });

function findingOf(promotion: Promotion, state: RequestState): Draft {
  const { kind, ofRollback = kind, needs } = BY_STATE[state];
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
        : draft('needsApproval', { freight: setOf(id), needs: 'approvers' });
    });
};
