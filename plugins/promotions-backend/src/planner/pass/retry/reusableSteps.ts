import {
  RetryStart,
  StepDefinition,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  taskSteps,
  proposingStep,
  sealedOutputOf,
  continuesOnError,
  hasEnded,
  hasFailedStep,
  STEPS_THAT_WAIT_FOR_MERGE,
  GIT_STEP,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { earlierSteps } from '../../steps/earlier';
import { readsPromotionId } from './promotionId';
import { EndedSteps, hasJobFailed, stepsOfJob, writesResources } from './jobs';

export type RestartReason = NonNullable<RetryStart['restartReason']>;

/**
 * Selects the steps of one target whose results still stand: those before the
 * failure, up to the first whose effect is gone.
 *
 * @returns `reason` if that excludes a step that succeeded
 */
export function reusableSteps(
  ended: EndedSteps,
  target: string | undefined,
): { steps: StepRecord[]; reason?: RestartReason } {
  const all = ended.steps.filter(step => step.target === target);
  const failed = all.find(
    step =>
      !isRepeatedApproval(step, all) &&
      (hasFailed(ended, step) || followsFailure(ended, step)),
  );
  if (failed?.uses === 'wait-for-deployment' && failed.state === 'Failed') {
    // Waiting again would not trigger another deployment.
    return { steps: [], reason: 'DeploymentFailed' };
  }
  if (failed?.uses === 'fail' && failed.state === 'Failed') {
    // Its condition reads earlier results, so it would be true again.
    return { steps: [] };
  }
  // If a local step has failed, the working directory may be the cause. Rebuilding it from the
  // reused steps would give the same files and the same failure, so those steps run again.
  const mayBeCausedByFiles =
    failed !== undefined &&
    (isLocal(ended, failed) ||
      (failed.state === 'Errored' && failed.attempts === 0));
  const before = failed ? all.slice(0, all.indexOf(failed)) : all;
  // Polling a job that has failed would fail again, so it is started again.
  const job = failed && hasJobFailed(failed) ? stepsOfJob(ended, failed) : [];
  let steps = job.length > 0 ? all.slice(0, all.indexOf(job[0])) : before;
  let reason: RestartReason | undefined;
  let previousLength: number;
  // Repeat, because a step can depend on which later ones run again.
  do {
    previousLength = steps.length;
    for (let position = steps.length - 1; position >= 0; position--) {
      const problem = whyNotReusable(ended, steps[position], steps, all);
      if (problem) {
        steps = steps.slice(0, position);
        reason = problem;
      }
    }
    if (steps.length === all.length) {
      return { steps };
    }
    const needsFreshFiles = mayBeCausedByFiles || reason !== undefined;
    steps = withoutPreparation(ended, steps, needsFreshFiles);
  } while (steps.length < previousLength);
  if (job.length > 0 && !reason) {
    // Reuse the steps that started other jobs in between, because those jobs may still be running.
    const others = before.filter(
      step =>
        step.index > job[0].index &&
        step.state === 'Succeeded' &&
        writesResources(ended, step) &&
        !job.includes(step) &&
        !whyNotReusable(ended, step, before, all),
    );
    steps = [...steps, ...others];
    reason = 'DeploymentFailed';
  }
  return {
    // Never reuse an approval: it was given for one promotion and one requester.
    steps: steps.filter(({ uses }) => uses !== 'wait-for-approval'),
    reason,
  };
}

/** Removes the trailing steps that have to run again with the next one. */
function withoutPreparation(
  ended: EndedSteps,
  steps: StepRecord[],
  needsFreshFiles: boolean,
): StepRecord[] {
  let end = steps.length;
  for (let position = end - 1; position >= 0; position--) {
    const step = steps[position];
    const isLast = position === end - 1;
    if (step.state !== 'Succeeded' || step.uses === 'wait-for-approval') {
      end = isLast ? position : end;
    } else if (step.uses === 'wait-for-condition') {
      // Check the condition again: it guards a step that has yet to run, and may no longer hold.
      end = position;
    } else if (!isLocal(ended, step)) {
      break;
    } else if (needsFreshFiles) {
      end = position;
    }
  }
  return steps.slice(0, end);
}

/** Rejecting an approval that a retry requested again undoes no reused step. */
function isRepeatedApproval(step: StepRecord, all: StepRecord[]): boolean {
  return (
    step.uses === 'wait-for-approval' &&
    all.some(({ index, reusedFrom }) => reusedFrom && index > step.index)
  );
}

/** Whether a step that ran after the failure may have undone earlier ones. */
export function hasCleanupRun(ended: EndedSteps): boolean {
  return ended.steps.some(
    step =>
      step.attempts > 0 &&
      !isLocal(ended, step) &&
      !ended.runnerOf(step.uses)?.passive &&
      followsFailure(ended, step),
  );
}

/** @param reused - the steps that are reused unless this one is not */
function whyNotReusable(
  { stage, runnerOf }: EndedSteps,
  step: StepRecord,
  reused: StepRecord[],
  all: StepRecord[],
): RestartReason | undefined {
  if (step.state !== 'Succeeded') {
    return undefined;
  }
  const opening =
    step.uses === GIT_STEP.openRequest ? step : proposingStep(step, all);
  if (opening && !wasMerged(opening, reused)) {
    return 'PullRequestNotMerged';
  }
  const runner = runnerOf(step.uses);
  if (!opening && runner?.withdraw && !runner.finalOnSuccess) {
    return 'EffectsWithdrawn';
  }
  // They are encrypted for one promotion, with secrets that may have changed.
  if (sealedOutputOf(step)) {
    return 'SecretOutputs';
  }
  const usesId = (definition: StepDefinition) =>
    !runnerOf(definition.uses)?.quotesPromotionId &&
    readsPromotionId(stage, definition);
  const { steps: definitions } = stage.promotion;
  // Tasks run with the ID of the retry, too.
  const remaining = [
    ...all.slice(reused.length).map(({ index }) => definitions[index]),
    ...taskSteps(stage),
  ];
  return usesId(definitions[step.index]) && remaining.some(usesId)
    ? 'UsesPromotionId'
    : undefined;
}

/** A promotion that ends unsuccessfully closes its other pull requests. */
function wasMerged(opening: StepRecord, steps: StepRecord[]): boolean {
  return steps.some(
    ({ uses, state, output }) =>
      STEPS_THAT_WAIT_FOR_MERGE.includes(uses) &&
      state === 'Succeeded' &&
      output?.url === opening.output?.url,
  );
}

function hasFailed({ stage }: EndedSteps, step: StepRecord): boolean {
  const failureIgnored = continuesOnError(stage.promotion.steps[step.index]);
  return (
    !hasEnded(step) || hasFailedStep([{ state: step.state, failureIgnored }])
  );
}

function followsFailure(
  { stage, steps }: EndedSteps,
  { index, target, reusedFrom }: StepRecord,
): boolean {
  // A reused step ran before any failure of this promotion.
  return (
    !reusedFrom &&
    hasFailedStep(earlierSteps(stage.promotion.steps, steps, { index, target }))
  );
}

/** Whether a step affects nothing but the working directory. */
function isLocal({ runnerOf }: EndedSteps, { uses }: StepRecord): boolean {
  const runner = runnerOf(uses);
  return Boolean(runner?.buildsWorkDir || runner?.pure || runner?.preview);
}
