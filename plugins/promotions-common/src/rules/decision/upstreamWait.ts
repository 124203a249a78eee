import { Decision, Promotion } from '../../model';
import { memberDecisions } from '../memberDecisions';
import { listCautions } from '../objections';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';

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

/** Records in a running promotion that a user has accepted the present failure. */
export function acceptUpstreamFailure(
  promotion: Promotion,
  present: Decision,
): Promotion {
  const { decision, progress } = promotion;
  const all = memberDecisions(present);
  const others = progress?.mergeBlockers?.filter(
    it => it.gate !== UPSTREAM_WAIT,
  );
  return {
    ...promotion,
    progress: progress && { ...progress, mergeBlockers: others },
    decision: {
      ...decision,
      warnings: all.flatMap(it => it.warnings ?? []),
      notes: all.flatMap(it => it.notes ?? []),
    },
  };
}

/** Whether the version has failed in an earlier stage since that stage verified it. */
export function failsUpstream(decision: Decision): boolean {
  return listCautions(decision).some(
    ({ kind }) => kind === 'failedUpstream' || kind === 'unhealthyUpstream',
  );
}
