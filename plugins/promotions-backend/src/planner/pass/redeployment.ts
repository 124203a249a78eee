import {
  currentSets,
  hasPassed,
  isRunOf,
  isRunOver,
  rerunOf,
  ENGINE_ACTOR,
  PipelineSnapshot,
  hasApplied,
  targetStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Promotion,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { withRuns, withTaskUpdates } from './state/work';
import { endUnfinished } from './tasks';

/**
 * Applies a successful promotion to the freight that was already current. An
 * earlier run proves nothing about it if its steps changed something, or if the
 * required targets do not run it. That run then restarts at the
 * deploy phase.
 *
 * @param snapshot - The state before any other member enters the stage.
 */
export function withRedeployment<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
  steps: {
    /** Whether they changed the stage. Absent if they did not. */
    change: Promotion['desiredState'];
    /** Whether they have followed the deployment themselves. */
    hasSynced: boolean;
  },
  now: Date,
): { next: S; unchanged: boolean } {
  const { pipeline, current, runs, targets, tasks } = snapshot;
  const stage = pipeline.stages.find(({ name }) => name === promotion.stage);
  if (!stage) {
    return { next: snapshot, unchanged: false };
  }
  const sets = currentSets(current, stage);
  // Only a promotion without any new member is a redeployment. If it has a new
  // member, that member's run verifies the change.
  const isRepeat = promotion.freight.every(id =>
    sets.flat().some(it => it.freight === id && !it.adoptedFrom),
  );
  const isRedeployed = isRepeat && steps.change !== undefined;
  // A deployment that has only started, or has failed, is no repair. A target that
  // was added since the run has not reported at all.
  const isLost = ({ freight }: CurrentFreight) =>
    targetStatesOf(stage, targets).filter(state => hasApplied(state, freight))
      .length < Math.min(stage.requiredTargets, stage.targets.length);
  const entries = sets
    .filter(set =>
      set.some(
        it =>
          promotion.freight.includes(it.freight) &&
          (isRedeployed || isLost(it)),
      ),
    )
    .flat();
  const at = now.toISOString();
  const redeployment = {
    promotionId: promotion.id,
    startedAt: promotion.startedAt ?? at,
    at,
    expectsReport: isRedeployed && !steps.hasSynced,
  };
  // A run that is still deploying has no result to replace. A failed deployment
  // stands unless there is evidence of a new one, so that its rollback is not delayed.
  const isNewDeployment = steps.change === 'Changed' || steps.hasSynced;
  const keepsRound = (run: StageRun) =>
    !isRunOver(run) &&
    !hasPassed(run.deploy) &&
    !(run.state === 'Failed' && isNewDeployment);
  const restarted = runs
    .filter(run => entries.some(entry => isRunOf(run, entry)))
    .filter(run => isRedeployed || isRunOver(run))
    .map(run => ({
      ...(keepsRound(run) ? run : restart(run, promotion, now)),
      ...(isRepeat && { redeployment }),
    }));
  const outdated = endUnfinished(
    tasks.filter(task => restarted.some(({ id }) => id === task.runId)),
    {
      state: 'Deprecated',
      message: 'The version was deployed again.',
      by: ENGINE_ACTOR,
      now,
    },
  );
  return {
    next: withTaskUpdates(withRuns(snapshot, restarted), outdated),
    unchanged: isRepeat && !isRedeployed && restarted.length === 0,
  };
}

function restart(run: StageRun, promotion: Promotion, now: Date): StageRun {
  const { verifyingSince: _, ...next } = rerunOf(run, 'verification', now);
  return {
    ...next,
    deploy: 'Pending',
    message: 'Waiting for the targets.',
    environment: promotion.environment,
  };
}
