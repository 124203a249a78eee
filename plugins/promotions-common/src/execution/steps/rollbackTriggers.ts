import { GIT_STEP } from '../../document/gitSteps';
import {
  AutoRollback,
  DEFAULT_ROLLBACK_TRIGGERS,
  ROLLBACK_TRIGGERS,
  RollbackTrigger,
  Stage,
  StepDefinition,
} from '../../model';
import { STEPS_THAT_WAIT_FOR_MERGE } from './phase';
import { CONTROLLER_STEPS } from './superseding';

/** Lists the kinds of failure for which the stage's policy rolls back. */
export function listRollbackTriggers(
  { triggers }: AutoRollback,
  { promotion }: Stage,
): RollbackTrigger[] {
  return [
    ...(triggers ??
      (deploysBySteps(promotion.steps)
        ? ROLLBACK_TRIGGERS
        : DEFAULT_ROLLBACK_TRIGGERS)),
  ];
}

/**
 * Whether the steps themselves deploy, so that a failed deployment is reported
 * only as a failed step. Otherwise, a tool deploys what they have published, and a
 * later step, such as a chat message, can fail although the release is healthy.
 */
export function deploysBySteps(steps: readonly StepDefinition[]): boolean {
  const has = (kinds: readonly string[]) =>
    steps.some(({ uses }) => kinds.includes(uses));
  return (
    !has(CONTROLLER_STEPS) &&
    (!has([GIT_STEP.push, ...STEPS_THAT_WAIT_FOR_MERGE]) ||
      steps.some(waitsForJob))
  );
}

/** With both expressions, `http` polls until a CI job has ended. */
function waitsForJob({ uses, with: config }: StepDefinition): boolean {
  return (
    uses === 'http' &&
    Boolean(config.successExpression && config.failureExpression)
  );
}
