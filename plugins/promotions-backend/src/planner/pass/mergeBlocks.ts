import {
  findAwaitedPullRequests,
  PipelineSnapshot,
  mergeBlockers,
  whyRulesAreMissing,
} from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * Records what blocks the merge of each promotion that waits for one, or its next write, so that
 * findings show it and a change wakes the waiting step.
 */
export function planMergeBlocks<S extends PipelineSnapshot>(
  snapshot: S,
  now: Date,
): { snapshot: S; recheckAt: string[] } {
  const recheckAt: string[] = [];
  const promotions = snapshot.promotions.map(promotion => {
    const { phase, progress } = promotion;
    if (phase !== 'Running') {
      return promotion;
    }
    const isWaiting =
      findAwaitedPullRequests(snapshot.conditions, promotion).length > 0;
    // Missing rules block any promotion that has not landed, including one that only pushes.
    // Other blockers, such as a freeze that began after the start, block only a merge.
    const isStopped =
      promotion.landing?.state !== 'landed' &&
      whyRulesAreMissing(snapshot, promotion) !== undefined;
    const { blockers = [], nextChangeAt = null } =
      isWaiting || isStopped ? mergeBlockers(snapshot, promotion, now) : {};
    recheckAt.push(...(nextChangeAt ? [nextChangeAt] : []));
    if (
      JSON.stringify(blockers) === JSON.stringify(progress?.mergeBlockers ?? [])
    ) {
      return promotion;
    }
    const reset = {
      at: now.toISOString(),
      milestone: progress?.milestone ?? '',
    };
    return {
      ...promotion,
      progress:
        blockers.length > 0 ? { ...reset, mergeBlockers: blockers } : reset,
    };
  });
  const isSame = promotions.every((it, n) => it === snapshot.promotions[n]);
  return {
    snapshot: isSame ? snapshot : { ...snapshot, promotions },
    recheckAt,
  };
}
