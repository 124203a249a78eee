import { SYNC_STEPS } from '../../document/controllerSteps';
import { GIT_STEP } from '../../document/gitSteps';
import { StepDefinition } from '../../model';
import { continuesOnError, STEPS_THAT_WAIT_FOR_MERGE } from './phase';
import { CONTROLLER_STEPS } from './superseding';

/**
 * Finds the steps that follow the deployment and whose failure would fail an
 * otherwise successful promotion, such as a smoke test or a chat message.
 */
export function findStepsAfterDeployment(
  steps: readonly StepDefinition[],
): StepDefinition[] {
  const deployment = findDeploymentIndex(steps);
  if (deployment < 0) {
    return [];
  }
  return steps
    .slice(deployment + 1)
    .filter(
      step =>
        ![...CONTROLLER_STEPS, 'wait'].includes(step.uses) &&
        !continuesOnError(step) &&
        step.if?.trim() !== 'failure()',
    );
}

/**
 * Finds the first controller step or, without one, the last push or merge.
 * Returns -1 if there is neither.
 */
function findDeploymentIndex(steps: readonly StepDefinition[]): number {
  const controller = steps.findIndex(
    ({ uses }) => SYNC_STEPS.includes(uses) || uses === 'wait-for-deployment',
  );
  if (controller >= 0) {
    return controller;
  }
  const published = steps.findLastIndex(
    ({ uses }) =>
      uses === GIT_STEP.push || STEPS_THAT_WAIT_FOR_MERGE.includes(uses),
  );
  // A push that is followed by a pull request only proposes the change.
  const isProposal = steps
    .slice(published + 1)
    .some(({ uses }) => uses === GIT_STEP.openRequest);
  return isProposal ? -1 : published;
}
