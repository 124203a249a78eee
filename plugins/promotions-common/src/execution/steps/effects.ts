import { StepRecord } from '../../model';
import { GIT_STEP } from '../../document/gitSteps';

/** As much of a step's record and configuration as the caller has loaded. */
export type PartialStep = Partial<StepRecord> & {
  config?: Record<string, unknown>;
};

/** The name that `generateTargetBranch` gives, which ends in a ULID. */
const GENERATED_BRANCH = /^promotions\/.+\/[0-9A-Z]{26}$/;

/** Whether a push changes nothing until a pull request is merged. */
export function isProposal(push: PartialStep, steps: readonly PartialStep[]) {
  // `generateTargetBranch` can be an expression. Its result is not stored, so
  // infer it from the name of the pushed branch.
  const isGenerated =
    push.config?.generateTargetBranch === true ||
    (push.left?.some(({ branch = '' }) => GENERATED_BRANCH.test(branch)) ??
      Boolean(push.config?.generateTargetBranch));
  return isGenerated || proposingStep(push, steps) !== undefined;
}

/** Returns the `git-open-pr` step for a push, if there is one. */
export function proposingStep<Step extends PartialStep>(
  push: Step,
  steps: readonly Step[],
): Step | undefined {
  const next = steps.find(
    ({ index = 0, target, uses }) =>
      index > (push.index ?? 0) &&
      target === push.target &&
      (uses === GIT_STEP.openRequest || uses === GIT_STEP.push),
  );
  return push.uses === GIT_STEP.push && next?.uses === GIT_STEP.openRequest
    ? next
    : undefined;
}
