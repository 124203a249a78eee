import {
  StepChangeRequest,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  STEPS_THAT_WAIT_FOR_MERGE,
  stepChangeRequests,
} from '@promotions/backstage-plugin-promotions-common/pages';

/** Returns the pull request that a step opened or waits for. */
export function stepPullRequest(
  step: StepRecord,
  steps: StepRecord[],
): StepChangeRequest | undefined {
  const [own] = stepChangeRequests([step]);
  if (own || !STEPS_THAT_WAIT_FOR_MERGE.includes(step.uses)) {
    return own;
  }
  // A step that has not reached the forge has no output. With several
  // candidates, a guess could link the wrong pull request.
  const opened = stepChangeRequests(
    steps.filter(
      ({ index, target }) => index < step.index && target === step.target,
    ),
  );
  return opened.length === 1 ? opened[0] : undefined;
}
