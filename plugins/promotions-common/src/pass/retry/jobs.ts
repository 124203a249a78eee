import { isAbortStep } from '../../execution/steps/abortSteps';
import { readsOutput } from '../../execution/steps/secretOutputs';
import { StepRecord } from '../../model';
import type { EndedSteps } from './reusableSteps';

/**
 * Returns the steps that belong to the job that a step polls, in order: the
 * request that started it, and the steps up to the poll that use its outputs.
 * Empty if the step is no poll, or no request of the promotion started the job.
 */
export function stepsOfJob(ended: EndedSteps, poll: StepRecord): StepRecord[] {
  const earlier = ended.steps.filter(
    ({ index, target, state }) =>
      index < poll.index && target === poll.target && state === 'Succeeded',
  );
  const start = isPoll(ended, poll) && findStart(ended, poll, earlier);
  if (!start) {
    return [];
  }
  const job = [start];
  for (const step of earlier) {
    if (job.some(source => reads(ended, step, source))) {
      job.push(step);
    }
  }
  return job;
}

/**
 * Returns the requests whose jobs may still be running, because their poll
 * ended without a result. Abort steps that all succeeded count as a cancellation.
 */
export function unfinishedJobs(ended: EndedSteps): StepRecord[] {
  const isCleanup = ({ index }: StepRecord) =>
    isAbortStep(ended.stage.promotion.steps[index]);
  const wasCanceled = ({ target }: StepRecord) => {
    const cleanup = ended.steps.filter(
      step =>
        step.target === target && step.state !== 'Skipped' && isCleanup(step),
    );
    return (
      cleanup.some(({ uses }) => !ended.runnerOf(uses)?.passive) &&
      cleanup.every(({ state }) => state === 'Succeeded')
    );
  };
  return ended.steps
    .filter(({ state }) => state === 'Errored' || state === 'Aborted')
    .filter(step => !isCleanup(step) && !wasCanceled(step))
    .flatMap(step => stepsOfJob(ended, step).slice(0, 1));
}

export function writesResources(
  { stage, runnerOf }: EndedSteps,
  { uses, index }: StepRecord,
): boolean {
  const { with: config } = stage.promotion.steps[index];
  return runnerOf(uses)?.writes?.(config) === 'resources';
}

/**
 * Finds the last request whose outputs the poll depends on. If it reads none, it
 * is the request directly before the poll.
 */
function findStart(
  ended: EndedSteps,
  poll: StepRecord,
  earlier: StepRecord[],
): StepRecord | undefined {
  const isRequest = (step: StepRecord) =>
    step.uses === poll.uses && writesResources(ended, step);
  const readers = [poll];
  for (const step of [...earlier].reverse()) {
    if (readers.some(reader => reads(ended, reader, step))) {
      if (isRequest(step)) {
        return step;
      }
      readers.push(step);
    }
  }
  return earlier.slice(-1).find(isRequest);
}

function isPoll({ stage, runnerOf }: EndedSteps, { uses, index }: StepRecord) {
  return runnerOf(uses)?.pollsJob?.(stage.promotion.steps[index].with) ?? false;
}

function reads(
  { stage, steps }: EndedSteps,
  reader: StepRecord,
  source: StepRecord,
): boolean {
  return readsOutput({ plan: { stage }, steps }, reader.index, step =>
    step === source ? Object.keys(step.output ?? {}) : [],
  );
}
