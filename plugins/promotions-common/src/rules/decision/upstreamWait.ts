import { Decision, Promotion } from '../../model';
import { memberDecisions } from '../memberDecisions';
import { listCautions } from '../objections';
import { isRollbackPromotion } from '../rollbackMarks';

/** The `gate` of a merge blocker for {@link awaitsUpstream}, which needs no override. */
export const UPSTREAM_WAIT = 'upstream:failing';

/**
 * Whether a promotion waits, before its start or its merge, because its version
 * fails in an earlier stage. A rollback cannot wait. A requester who was shown the
 * failure in a decision that was ready has accepted it.
 *
 * @param decision - as it is now
 */
export function awaitsUpstream(
  promotion: Promotion,
  decision: Decision,
): boolean {
  const isAccepted =
    promotion.decision.verdict === 'Eligible' &&
    failsUpstream(promotion.decision) &&
    !promotion.request?.awaitsUpstream;
  return (
    failsUpstream(decision) && !isAccepted && !isRollbackPromotion(promotion)
  );
}

/** Whether {@link awaitsUpstream} holds the pull request of a running promotion. */
export function isMergeAwaitingUpstream({ progress }: Promotion): boolean {
  return (
    progress?.mergeBlockers?.some(it => it.gate === UPSTREAM_WAIT) ?? false
  );
}

/** Records in the decision of a running promotion that a user has accepted the present failure. */
export function acceptUpstreamFailure(
  stored: Decision,
  present: Decision,
): Decision {
  const all = memberDecisions(present);
  return {
    ...stored,
    warnings: all.flatMap(it => it.warnings ?? []),
    notes: all.flatMap(it => it.notes ?? []),
  };
}

function failsUpstream(decision: Decision): boolean {
  return listCautions(decision).some(
    ({ kind }) => kind === 'failedUpstream' || kind === 'unhealthyUpstream',
  );
}
