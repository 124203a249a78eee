import { runningOn } from '../execution/lifecycle/targetReports';
import { currentSets } from '../versions/sets';
import { isRunOver, rerunOf } from '../execution/lifecycle';
import { lostTargets } from '../execution/lifecycle/deploy';
import {
  CurrentFreight,
  PipelineSnapshot,
  Promotion,
  StageRun,
} from '../model';
import { withRuns } from './state';
import { isRunOf } from '../execution/lifecycle/isRunOf';

/**
 * Applies a successful promotion of freight that was already current. If the
 * targets have since deployed something else, the finished run proves nothing
 * about this promotion, so it starts a new round at the deploy phase.
 */
export function withRedeployment<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
  now: Date,
): S {
  const { pipeline, current, runs, targets } = snapshot;
  const stage = pipeline.stages.find(({ name }) => name === promotion.stage);
  if (!stage) {
    return snapshot;
  }
  // A deployment that has only started, or has failed, is no repair.
  const needsRepair = ({ freight, origin }: CurrentFreight) =>
    promotion.freight.includes(freight) &&
    lostTargets(stage, targets, state => runningOn(state, origin) === freight)
      .length > 0;
  const replaced = currentSets(current, stage)
    .filter(set => set.some(needsRepair))
    .flat();
  const restarted = runs
    .filter(run => isRunOver(run) && replaced.some(it => isRunOf(run, it)))
    .map((run): StageRun => {
      const { verifyingSince: _, ...next } = rerunOf(run, 'verification', now);
      return {
        ...next,
        deploy: 'Pending',
        message: 'Waiting for the targets.',
        environment: promotion.environment,
      };
    });
  return withRuns(snapshot, restarted);
}
