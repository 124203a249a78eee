import {
  healthConditions,
  runningOn,
  targetStatesOf,
} from '../../execution/lifecycle';
import { STEPS_THAT_WAIT_FOR_MERGE } from '../../execution/steps/phase';
import { toMillis } from '../../lib/time/instant';
import { Condition, PipelineSnapshot } from '../../model';
import { refersToFreight } from '../../rules/conditions';
import { arrivedTargets, isDeploying, OpenRelease } from './releases';

/** A failing health check, and since when it counts against a release. */
export interface HealthLoss {
  condition: Condition;
  sinceMs: number;
}

/** Finds the failure that has counted against the release for longest. */
export function healthLoss(
  snapshot: PipelineSnapshot,
  release: OpenRelease,
): HealthLoss | undefined {
  const steps = snapshot.activeSteps?.filter(
    ({ work }) => work.id === release.promotion?.id,
  );
  const awaitsMerge =
    steps?.length &&
    steps.every(it => STEPS_THAT_WAIT_FOR_MERGE.includes(it.uses));
  // Such a release has changed nothing.
  if (release.obstacle || awaitsMerge) {
    return undefined;
  }
  return healthConditions(snapshot, release.stage)
    .filter(({ status }) => status === 'False')
    .flatMap(condition => {
      const sinceMs = countsSince(snapshot, release, condition);
      return sinceMs === undefined ? [] : { condition, sinceMs };
    })
    .sort((a, b) => a.sinceMs - b.sinceMs)
    .at(0);
}

/** Whether a check has become `Unknown` since, which is no recovery. */
export function isUnresolved(
  snapshot: PipelineSnapshot,
  { stage }: OpenRelease,
  since: string,
): boolean {
  return healthConditions(snapshot, stage).some(
    it => it.status === 'Unknown' && it.lastTransitionAt >= since,
  );
}

/**
 * A failure counts once the version has arrived. Before that, it counts only if
 * a working stage broke during the release: a fix must have time to roll out.
 */
function countsSince(
  snapshot: PipelineSnapshot,
  release: OpenRelease,
  condition: Condition,
): number | undefined {
  const { stage, progress, promotion } = release;
  const { type, target, freight } = condition;
  const failedAt = toMillis(condition.lastTransitionAt);
  const isNew = failedAt > toMillis(release.startedAt);
  const isWatched = (name: string) => (target ?? name) === name;
  const current = snapshot.current.filter(it => it.stage === stage.name);
  // Such a check fails until the version arrives.
  const checksVersion = stage.conditions.some(
    it =>
      it.type === type && it.target === target && refersToFreight(it.config),
  );
  const hasArrived =
    !promotion &&
    (!isDeploying(release) ||
      arrivedTargets(snapshot, release).some(isWatched) ||
      (stage.targets.length === 0 && !checksVersion));
  if (hasArrived) {
    const arrivedAt = toMillis(progress?.at ?? release.phaseStartedAt);
    const isStale =
      !current.some(it => (freight ?? it.freight) === it.freight) ||
      (!isNew && toMillis(condition.observedAt) < arrivedAt);
    return isStale ? undefined : Math.max(failedAt, arrivedAt);
  }
  const wasServing =
    stage.targets.length === 0
      ? current.length > 0
      : targetStatesOf(stage, snapshot.targets).some(
          state => isWatched(state.target) && runningOn(state) !== undefined,
        );
  return wasServing && !checksVersion && isNew ? failedAt : undefined;
}
