import { Condition, Stage, StepRecord, TargetState } from '../../model';
import { expectedWaitOf } from '../../model/expectedWait';
import { isOpenPullRequest } from '../steps/pullRequests';
import { listReportedCanaries, reportAbout } from '../../serving';

/**
 * Finds the merge, sync window or paused canary that a deployment waits for.
 * There is none unless every target that lacks the freight has such a cause.
 */
export function findExpectedWait(options: {
  stage: {
    name: string;
    targets: Array<Pick<Stage['targets'][number], 'name'>>;
  };
  freight: readonly string[];
  targets: readonly TargetState[];
  conditions: readonly Condition[];
}): Pick<StepRecord, 'waitingFor' | 'message'> | undefined {
  const { stage, freight, targets, conditions } = options;
  const waits = conditions
    .filter(it => it.stage === stage.name)
    .flatMap(condition => {
      const { reason, message, target, freight: about } = condition;
      const states = targets.filter(
        it => it.stage === stage.name && it.target === (target ?? it.target),
      );
      const isProposed =
        isOpenPullRequest(condition) &&
        freight.some(id => id === (about ?? id));
      const waitingFor = isProposed ? 'person' : expectedWaitOf(reason);
      // Ignore a paused canary if no target has reported this freight. It belongs to
      // the previous version, so it is not what this deployment waits for.
      const isOfOther =
        listReportedCanaries([condition]).length > 0 &&
        states.length > 0 &&
        !states.some(it => freight.some(id => reportAbout(it, id)));
      return waitingFor && !isOfOther ? { waitingFor, message, target } : [];
    });
  const causes = stage.targets
    .filter(
      ({ name }) =>
        !targets.some(
          state =>
            state.stage === stage.name &&
            state.target === name &&
            freight.every(id => reportAbout(state, id)?.phase === 'Succeeded'),
        ),
    )
    .map(({ name }) => waits.find(({ target = name }) => target === name));
  return causes.every(Boolean) ? (causes[0] ?? waits[0]) : undefined;
}
