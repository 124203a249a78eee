import {
  Stage,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  fatalFailure,
  hasEnded,
  targetPhases,
  waitsForMerge,
  writesOf,
  GIT_STEP,
} from '@promotions/backstage-plugin-promotions-common/internal';

/*
 * Rules for a `forEachTarget` promotion whose result no longer depends on the
 * pull requests that are still open.
 */

/**
 * The steps that a promotion can skip to finish now, leaving its remaining pull
 * requests open. Empty while it has to continue.
 */
export function skippableWaits(
  stage: Pick<Stage, 'promotion' | 'requiredTargets'>,
  steps: readonly StepRecord[],
): StepRecord[] {
  const unfinished = steps.filter(step => !hasEnded(step));
  // While a window blocks a merge, the pull request can be set to draft. Only the
  // waiting step marks it as ready again, so that step must not be skipped.
  const canFinish =
    !unfinished.some(it => waitsForMerge(it) && it.waitingFor === 'window') &&
    hasEnoughTargets(stage, steps) &&
    unfinished.every(({ target }) => canLeaveOpen(stage, steps, target));
  return canFinish ? unfinished : [];
}

/**
 * Explains why a promotion waits for the target's pull request although enough
 * other targets have succeeded. Undefined in every other situation.
 */
export function whyTargetIsAwaited(
  stage: Pick<Stage, 'promotion' | 'requiredTargets'>,
  steps: readonly StepRecord[],
  step: StepRecord,
): string | undefined {
  const { target } = step;
  if (
    !waitsForMerge(step) ||
    !hasEnoughTargets(stage, steps) ||
    canLeaveOpen(stage, steps, target)
  ) {
    return undefined;
  }
  const names = requiredSteps(stage, steps, target).map(({ uses }) => uses);
  const cause =
    names.length > 0
      ? `${target} still has to run ${formatList([...new Set(names)])}`
      : 'this pull request cannot be tracked after it ends';
  return `Enough targets succeeded, but the promotion waits because ${cause}. Close the pull request to continue without ${target}.`;
}

/**
 * The steps that wait for a merge although the promotion has already failed in
 * another target.
 */
export function pointlessWaits(
  stage: Pick<Stage, 'promotion' | 'requiredTargets'>,
  steps: readonly StepRecord[],
): Array<{ step: StepRecord; failedTarget: string }> {
  const failedTarget = fatalFailure(stage.promotion.steps, steps)?.target;
  return failedTarget === undefined
    ? []
    : steps
        .filter(step => waitsForMerge(step) && step.target !== failedTarget)
        .map(step => ({ step, failedTarget }));
}

/**
 * The targets whose pull request was still open when the promotion stopped waiting for it.
 * A step that skipped itself, because there was no pull request, outputs the number 0 and
 * does not count.
 */
export function targetsLeftOpen(steps: readonly StepRecord[]): string[] {
  return steps.flatMap(({ uses, state, attempts, target, output }) =>
    uses === GIT_STEP.waitForMerge &&
    state === 'Skipped' &&
    attempts > 0 &&
    output?.number !== 0
      ? (target ?? [])
      : [],
  );
}

/**
 * At least one of the targets must have changed. Otherwise a rollback would
 * finish on the strength of targets that never had the bad version.
 */
function hasEnoughTargets(
  { promotion, requiredTargets }: Pick<Stage, 'promotion' | 'requiredTargets'>,
  steps: readonly StepRecord[],
): boolean {
  const succeeded = targetPhases(promotion.steps, steps)
    .filter(({ phase }) => phase === 'Succeeded')
    .map(({ target }) => target);
  return (
    succeeded.length >= requiredTargets &&
    !fatalFailure(promotion.steps, steps) &&
    writesOf(steps).some(
      ({ step, result }) =>
        result === 'landed' && succeeded.some(name => name === step.target),
    )
  );
}

function canLeaveOpen(
  stage: Pick<Stage, 'promotion' | 'requiredTargets'>,
  steps: readonly StepRecord[],
  target: string | undefined,
): boolean {
  const own = steps.filter(step => step.target === target);
  return (
    own.some(waitsForMerge) &&
    requiredSteps(stage, steps, target).length === 0 &&
    isTracked(own)
  );
}

/**
 * The target's unfinished steps that must not be skipped. A plain
 * `wait-for-deployment` can be: the deploy phase checks the same reports.
 */
function requiredSteps(
  { promotion }: Pick<Stage, 'promotion' | 'requiredTargets'>,
  steps: readonly StepRecord[],
  target: string | undefined,
): StepRecord[] {
  const onlyWaits = ({ uses, index }: StepRecord) =>
    uses === GIT_STEP.waitForMerge ||
    (uses === 'wait-for-deployment' &&
      Object.keys(promotion.steps[index].with).length === 0);
  return steps.filter(
    step => step.target === target && !hasEnded(step) && !onlyWaits(step),
  );
}

/**
 * Whether a condition keeps watching every unmerged pull request of a target. A target has
 * one `PullRequestOpen` condition, which follows its last pull request, so all earlier ones
 * must be merged.
 */
function isTracked(steps: readonly StepRecord[]): boolean {
  const checks = steps
    .flatMap(({ healthChecks = [] }) => healthChecks)
    .filter(({ type }) => type === 'PullRequestOpen');
  const isMerged = (url: string | undefined) =>
    steps.some(
      ({ uses, state, output }) =>
        uses === GIT_STEP.waitForMerge &&
        state === 'Succeeded' &&
        output?.url === url,
    );
  return (
    checks.length > 0 &&
    checks.slice(0, -1).every(({ about }) => isMerged(about))
  );
}
