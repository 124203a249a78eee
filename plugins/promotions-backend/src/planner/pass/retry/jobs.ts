import {
  StepRecord,
  StepDeclarations,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { isAbortStep } from '../../steps/abortSteps';
import { readsOutput } from '../../steps/secretOutputs';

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
  return start ? withReaders(ended, start, earlier) : [];
}

/** Whether a poll saw its job fail. `Failed` alone can be an error response. */
export function hasJobFailed({ state, output }: StepRecord): boolean {
  return state === 'Failed' && output?.jobFailed === true;
}

/**
 * Returns the requests whose jobs may still be running, because their poll
 * ended without a result. Only a `jobUrl` output shows that a request starts a
 * job that must not run twice.
 */
export function unfinishedJobs(ended: EndedSteps): StepRecord[] {
  const definitions = ended.stage.promotion.steps;
  const declaresJobUrl = ({ index }: StepRecord) =>
    'jobUrl' in Object(definitions[index].with.outputs);
  return ended.steps
    .filter(({ state }) => ['Failed', 'Errored', 'Aborted'].includes(state))
    .filter(
      step => !hasJobFailed(step) && !isAbortStep(definitions[step.index]),
    )
    .flatMap(poll => {
      const job = stepsOfJob(ended, poll);
      const isJob = job.length > 0 && [...job, poll].some(declaresJobUrl);
      return isJob && !wasCanceled(ended, job[0]) ? [job[0]] : [];
    });
}

/** Whether abort steps addressed the job, and all of those succeeded. */
function wasCanceled(ended: EndedSteps, start: StepRecord): boolean {
  const steps = ended.steps.filter(({ state }) => state !== 'Skipped');
  // A step that reads only the link is a notification.
  const cleanup = withReaders(ended, start, steps, 'jobUrl').filter(
    ({ index }) => isAbortStep(ended.stage.promotion.steps[index]),
  );
  return (
    cleanup.some(({ uses }) => !ended.runnerOf(uses)?.passive) &&
    cleanup.every(({ state }) => state === 'Succeeded')
  );
}

/** Returns `start` and the steps that use its outputs, directly or not. */
function withReaders(
  ended: EndedSteps,
  start: StepRecord,
  steps: StepRecord[],
  ignoredOutput?: string,
): StepRecord[] {
  const found = [start];
  for (const step of steps) {
    if (found.some(source => reads(ended, step, source, ignoredOutput))) {
      found.push(step);
    }
  }
  return found;
}

export function writesResources(
  { stage, runnerOf }: EndedSteps,
  { uses, index }: StepRecord,
): boolean {
  const { with: config } = stage.promotion.steps[index];
  return runnerOf(uses)?.writes?.(config) === 'resources';
}

/** Finds the last request whose outputs the poll depends on. */
function findStart(
  ended: EndedSteps,
  poll: StepRecord,
  earlier: StepRecord[],
): StepRecord | undefined {
  const readers = [poll];
  for (const step of [...earlier].reverse()) {
    if (readers.some(reader => reads(ended, reader, step))) {
      if (step.uses === poll.uses && writesResources(ended, step)) {
        return step;
      }
      readers.push(step);
    }
  }
  return undefined;
}

function isPoll({ stage, runnerOf }: EndedSteps, { uses, index }: StepRecord) {
  return runnerOf(uses)?.pollsJob?.(stage.promotion.steps[index].with) ?? false;
}

function reads(
  { stage, steps }: EndedSteps,
  reader: StepRecord,
  source: StepRecord,
  ignoredOutput?: string,
): boolean {
  const keys = Object.keys(source.output ?? {});
  return readsOutput({ plan: { stage }, steps }, reader.index, step =>
    step === source ? keys.filter(key => key !== ignoredOutput) : [],
  );
}

/** The steps of a promotion that did not succeed. */
export interface EndedSteps {
  stage: Stage;
  steps: readonly StepRecord[];
  runnerOf(uses: string): RunnerTraits | undefined;
}

/** The fields of a step runner that decide whether its result is reusable. */
export interface RunnerTraits extends StepDeclarations {
  buildsWorkDir?: boolean;
  pure?: boolean;
  preview?: boolean;
  withdraw?: unknown;
  finalOnSuccess?: boolean;
  pollsJob?(config: Record<string, unknown>): boolean;
  quotesPromotionId?: boolean;
}
