import { readStageRecords } from '../../execution/releases';
import { Decision, PipelineSnapshot, Promotion } from '../../model';
import { snapshotIndex } from '../lookup/SnapshotIndex';
import { memberDecisions } from '../memberDecisions';
import { listCautions } from '../objections';
import { listAllUpstreams } from '../objections/upstreamHealth';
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
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  decision: Decision,
): boolean {
  const isAccepted =
    promotion.decision.verdict === 'Eligible' &&
    failsUpstream(promotion.decision) &&
    !promotion.request?.awaitsUpstream;
  // A probe that fails, or a pod between two crashes, shows no failure either.
  const isFailing =
    failsUpstream(decision) ||
    (isWaiting(promotion, decision) && !hasRecovered(snapshot, promotion));
  return isFailing && !isAccepted && !isRollbackPromotion(promotion);
}

function isWaiting({ request, progress }: Promotion, decision: Decision) {
  const gates = decision.requirements
    .filter(it => it.kind === 'noUpstreamFailure')
    .map(it => it.id);
  return Boolean(
    request?.awaitsUpstream ||
    request?.requirements?.some(id => gates.includes(id)) ||
    progress?.mergeBlockers?.some(it =>
      [UPSTREAM_WAIT, ...gates].includes(it.gate),
    ),
  );
}

/** Whether all health checks pass in the earlier stages that still run the version. */
function hasRecovered(snapshot: PipelineSnapshot, promotion: Promotion) {
  const index = snapshotIndex(snapshot);
  return promotion.freight
    .flatMap(id => index.freight(id) ?? [])
    .flatMap(freight =>
      listAllUpstreams(index, index.stage(promotion.stage)!, freight).filter(
        name => Object.hasOwn(freight.status.currentlyIn, name),
      ),
    )
    .flatMap(name => readStageRecords(snapshot, index.stage(name)!).health)
    .every(it => it.status === 'True');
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

function failsUpstream(decision: Decision): boolean {
  return listCautions(decision).some(
    ({ kind }) => kind === 'failedUpstream' || kind === 'unhealthyUpstream',
  );
}
