import {
  hasPassed,
  Release,
  selectChecks,
  StageRecords,
  toMillis,
  findUnhealthySince,
  refersToFreight,
  readServing,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';

/** Finds the `False` health check whose grace period has run for longest. */
export function findLongestGrace(
  records: StageRecords,
  stage: Stage,
  release: Release,
): { condition: Condition; sinceMs: number } | undefined {
  if (
    release.state === 'pending' ||
    (!release.run && release.pullRequests.length > 0)
  ) {
    return undefined;
  }
  return selectChecks(records, release)
    .checks.flatMap(({ condition }) =>
      condition?.status === 'False' ? condition : [],
    )
    .flatMap(condition => {
      const sinceMs = findGraceStart(records, stage, release, condition);
      return sinceMs === undefined ? [] : { condition, sinceMs };
    })
    .sort((a, b) => a.sinceMs - b.sinceMs)
    .at(0);
}

/**
 * The grace period starts once the version has arrived. Before that, it starts
 * only if a working stage breaks: a fix must have time to roll out.
 */
function findGraceStart(
  records: StageRecords,
  stage: Stage,
  { run, promotion, progress, arrived }: Release,
  condition: Condition,
): number | undefined {
  const { current, targets } = records;
  const { type, target, freight } = condition;
  const failedAt = toMillis(findUnhealthySince(condition)!);
  const isNew = failedAt > toMillis(promotion?.startedAt ?? run!.startedAt);
  const isWatched = (name: string) => (target ?? name) === name;
  // A check that refers to the freight is expected to fail until the version arrives.
  const checksVersion = stage.conditions.some(
    it =>
      it.type === type && it.target === target && refersToFreight(it.config),
  );
  const hasArrived =
    hasPassed(run?.deploy ?? 'Pending') ||
    arrived.some(isWatched) ||
    (targets.length === 0 && !checksVersion);
  if (run && hasArrived) {
    const arrivedAt = toMillis(progress?.at ?? run.startedAt);
    const isStale =
      !current.some(it => (freight ?? it.freight) === it.freight) ||
      (!isNew && toMillis(condition.observedAt) < arrivedAt);
    return isStale ? undefined : Math.max(failedAt, arrivedAt);
  }
  const wasServing =
    targets.length === 0
      ? current.length > 0
      : readServing(records).facts.some(
          it =>
            isWatched(it.target!) &&
            (it.previous || (it.given && !it.report?.unhealthySince)),
        );
  return wasServing && !checksVersion && isNew ? failedAt : undefined;
}

/** A polled condition must be observed again: one sample shows no duration. */
export function isObservedSince(condition: Condition, atMs: number): boolean {
  return (
    !/^(probe|step):/.test(condition.source) ||
    toMillis(condition.observedAt) >= atMs
  );
}
