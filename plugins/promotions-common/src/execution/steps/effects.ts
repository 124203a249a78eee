import { StepRecord } from '../../model';

/** As much of a step's record and configuration as the caller has loaded. */
export type PartialStep = Partial<StepRecord> & {
  config?: Record<string, unknown>;
};

/** The name that `generateTargetBranch` gives, which ends in a ULID. */
const GENERATED_BRANCH = /^promotions\/.+\/[0-9A-Z]{26}$/;

/** Built-in steps that deploy nothing, or report it in `left` when they do. */
const PASSIVE_STEPS = new Set([
  'git-merge-pr',
  'git-open-pr',
  'git-wait-for-pr',
  'notify',
  'set-alias',
  'set-metadata',
  'wait',
  'wait-for-approval',
  'wait-for-condition',
  'wait-for-deployment',
]);

/** Whether a step changes the stage only through `left`, if at all. */
export function isPassiveStep({ uses = '' }: { uses?: string }): boolean {
  return PASSIVE_STEPS.has(uses);
}

/** Whether a push changes nothing until a pull request is merged. */
export function isProposal(push: PartialStep, steps: readonly PartialStep[]) {
  // The setting can be an expression, whose result only the branch shows.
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
      (uses === 'git-open-pr' || uses === 'git-push'),
  );
  return push.uses === 'git-push' && next?.uses === 'git-open-pr'
    ? next
    : undefined;
}
