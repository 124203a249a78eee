import {
  PromotionPhase,
  StepDefinition,
  StepRecord,
  StepState,
} from '../../model';
import { compareInstants } from '../../lib/time/instant';
import { enclosingBundles, isWithin, StepPlace } from './scope';
import { GIT_STEP } from '../../document/gitSteps';

const TERMINAL_STATES: ReadonlySet<StepState> = new Set<StepState>([
  'Succeeded',
  'Skipped',
  'Aborted',
  'Failed',
  'Errored',
]);

/** These steps can wait for days. */
export const STEPS_THAT_WAIT_FOR_MERGE: readonly string[] = [
  GIT_STEP.waitForMerge,
  GIT_STEP.merge,
];

/** Unsuccessful results, worst first. */
const FAILURE_STATES = ['Errored', 'Failed', 'Aborted'] as const;

/** The part of a step that determines the overall result. */
export interface StepOutcome {
  state: StepState;
  /** Whether a failure is ignored because of `continueOnError`. */
  failureIgnored: boolean;
}

/** Returns whether a step is in a terminal state. */
export function hasEnded(step: Pick<StepRecord, 'state'>): boolean {
  return TERMINAL_STATES.has(step.state);
}

/** Returns the index of the first unfinished step, if any. */
export function nextStep(
  steps: ReadonlyArray<Pick<StepRecord, 'state'>>,
): number | undefined {
  const index = steps.findIndex(step => !hasEnded(step));
  return index < 0 ? undefined : index;
}

/** The next action: run the step at `index`, or sleep until `wakeAt`. */
export type StepAction = { index: number } | { wakeAt: string };

/**
 * Selects the next step to run. Targets run one after another, each with its
 * steps in order. A target starts once the earlier ones have finished or are
 * waiting for a merge. Undefined when all steps have finished.
 *
 * @param last - The step that ran last. Its target goes first, then the later
 * ones, so that no target starves.
 */
export function nextStepAction(
  steps: ReadonlyArray<
    Pick<StepRecord, 'uses' | 'state' | 'target' | 'wakeAt'>
  >,
  now: Date,
  last?: number,
): StepAction | undefined {
  const all = openSteps(steps);
  const isLater = (index: number) => index >= (last ?? 0);
  const open = [
    ...all.filter(isLater),
    ...all.filter(index => !isLater(index)),
  ];
  const waits = (index: number) => {
    const { wakeAt } = steps[index];
    return wakeAt !== undefined && Date.parse(wakeAt) > now.getTime();
  };
  const due = open.find(index => !waits(index));
  if (due !== undefined) {
    return { index: due };
  }
  const [wakeAt] = open
    .flatMap(index => steps[index].wakeAt ?? [])
    .sort(compareInstants);
  return wakeAt === undefined ? undefined : { wakeAt };
}

/** The first unfinished step of each target that has started or can start. */
function openSteps(
  steps: ReadonlyArray<Pick<StepRecord, 'uses' | 'state' | 'target'>>,
): number[] {
  const open: number[] = [];
  let mayBegin = true;
  for (const target of new Set(steps.map(step => step.target))) {
    const own = (step: { target?: string }) => step.target === target;
    const index = steps.findIndex(step => own(step) && !hasEnded(step));
    const hasStarted = steps.some(
      step => own(step) && step.state !== 'Pending',
    );
    if (index >= 0 && (mayBegin || hasStarted)) {
      open.push(index);
    }
    mayBegin &&= index < 0 || waitsForMerge(steps[index]);
  }
  return open;
}

export function waitsForMerge({
  uses,
  state,
}: Pick<StepRecord, 'uses' | 'state'>): boolean {
  return state === 'Running' && STEPS_THAT_WAIT_FOR_MERGE.includes(uses);
}

/** Returns whether the step or an enclosing bundle has `continueOnError`. */
export function continuesOnError(step: StepDefinition): boolean {
  return isFailureIgnoredAt(step, {});
}

/**
 * Like `continuesOnError`, but a bundle's `continueOnError` does not apply inside
 * that bundle.
 */
export function isFailureIgnoredAt(
  step: StepDefinition,
  place: Pick<StepPlace, 'bundle' | 'target'>,
): boolean {
  return (
    step.continueOnError ||
    enclosingBundles(step).some(
      bundle => bundle.continueOnError && !isWithin(place, bundle, step.target),
    )
  );
}

/** Whether a step was aborted, or failed without `continueOnError`. */
export function hasFailedStep(steps: readonly StepOutcome[]): boolean {
  return steps.some(
    ({ state, failureIgnored }) =>
      state === 'Aborted' ||
      (!failureIgnored && (state === 'Failed' || state === 'Errored')),
  );
}

/**
 * The worst result, ignoring skipped steps and ignored failures. Running while
 * any step is unfinished.
 */
export function worstOf(
  steps: readonly StepOutcome[],
): Exclude<PromotionPhase, 'Pending'> {
  if (nextStep(steps) !== undefined) {
    return 'Running';
  }
  const counting = steps
    .filter(step => !step.failureIgnored || step.state === 'Aborted')
    .map(step => step.state);
  return FAILURE_STATES.find(state => counting.includes(state)) ?? 'Succeeded';
}

/**
 * Returns the phase of a started promotion: the worst result of its steps,
 * ignoring skipped steps and failures with `continueOnError`. It is Running
 * while any step is unfinished.
 *
 * If each target has its own pull request, the promotion succeeds when the
 * required number of targets does, even if other pull requests were not merged.
 * An abort applies to all targets.
 *
 * @param definitions - The steps of the plan.
 * @param records - One record per step.
 * @param requiredTargets - Optional. Defaults to all targets.
 */
export function promotionPhase(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
  requiredTargets: number = Infinity,
): Exclude<PromotionPhase, 'Pending'> {
  const phase = worstOf(outcomesOf(definitions, records));
  if (phase === 'Running' || fatalFailure(definitions, records)) {
    return phase;
  }
  const succeeded = targetPhases(definitions, records).filter(
    target => target.phase === 'Succeeded',
  );
  return succeeded.length >= Math.max(1, requiredTargets) ? 'Succeeded' : phase;
}

/**
 * The first step that keeps the promotion from succeeding, however many other
 * targets do. A pull request that is not merged fails only its own target.
 */
export function fatalFailure(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
): StepDefinition | undefined {
  const outcomes = outcomesOf(definitions, records);
  return definitions.find(
    ({ uses }, index) =>
      outcomes[index].state === 'Aborted' ||
      (hasFailedStep([outcomes[index]]) &&
        !STEPS_THAT_WAIT_FOR_MERGE.includes(uses)),
  );
}

/**
 * Returns the result of each target in step order, omitting targets that were
 * skipped after an earlier failure. Empty unless the steps run for each target.
 *
 * @param definitions - The steps of the plan.
 * @param records - One record per step.
 */
export function targetPhases(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
): Array<{ target: string; phase: Exclude<PromotionPhase, 'Pending'> }> {
  const outcomes = outcomesOf(definitions, records);
  const targets = new Set(definitions.flatMap(({ target }) => target ?? []));
  return [...targets]
    .filter(target => !wasTargetSkipped(definitions, records, target))
    .map(target => ({
      target,
      phase: worstOf(
        outcomes.filter((_, index) => definitions[index].target === target),
      ),
    }));
}

function wasTargetSkipped(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
  target: string,
): boolean {
  const first = definitions.findIndex(step => step.target === target);
  const start = targetStartedAt(definitions, records, target);
  return hasFailedStep(
    outcomesOf(definitions, records)
      .slice(0, first)
      .filter((_, index) => endedBefore(records[index], start)),
  );
}

/** The fields of a step that determine a promotion's phase. */
export type TimedStep = Pick<StepRecord, 'state'> &
  Partial<Pick<StepRecord, 'startedAt' | 'finishedAt'>>;

/** When a target's first step started, if any has. */
export function targetStartedAt(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
  target: string | undefined,
): string | undefined {
  const [start] = records
    .filter((_, index) => definitions[index].target === target)
    .flatMap(({ startedAt }) => startedAt ?? [])
    .sort(compareInstants);
  return start;
}

/**
 * Whether a step finished before the given start time. True if there is none
 * yet.
 */
export function endedBefore(
  { finishedAt }: TimedStep,
  start: string | undefined,
): boolean {
  return (
    start === undefined ||
    (finishedAt !== undefined && compareInstants(finishedAt, start) <= 0)
  );
}

function outcomesOf(
  definitions: readonly StepDefinition[],
  records: ReadonlyArray<Pick<StepRecord, 'state'>>,
): StepOutcome[] {
  return definitions.map((step, index) => ({
    state: records[index].state,
    failureIgnored: continuesOnError(step),
  }));
}
