import {
  PromotionPhase,
  StepDefinition,
  StepRecord,
  StepState,
} from '../model';
import { compareInstants } from '../time/instant';
import { bundlesAround, isWithin, StepPlace } from './scope';

/** States from which a step does not change any more. */
const ENDED: ReadonlySet<StepState> = new Set<StepState>([
  'Succeeded',
  'Skipped',
  'Aborted',
  'Failed',
  'Errored',
]);

/** What they wait for may take people days. @internal */
export const STEPS_THAT_WAIT_FOR_MERGE: readonly string[] = [
  'git-wait-for-pr',
  'git-merge-pr',
];

/** How a promotion ends that did not succeed: the worst first. */
const BAD = ['Errored', 'Failed', 'Aborted'] as const;

/** What the rules about several steps look at. @internal */
export interface StepOutcome {
  state: StepState;
  /** A failure of it may be passed over. */
  passedOver: boolean;
}

/** Whether a step has ended. @public */
export function hasEnded(step: Pick<StepRecord, 'state'>): boolean {
  return ENDED.has(step.state);
}

/**
 * The place of the step that is to be looked at next: the first that has not
 * ended. Undefined when all have.
 *
 * @public
 */
export function nextStep(
  steps: ReadonlyArray<Pick<StepRecord, 'state'>>,
): number | undefined {
  const index = steps.findIndex(step => !hasEnded(step));
  return index < 0 ? undefined : index;
}

/**
 * What is to be done next: a step that is due, or nothing before `wakeAt`.
 *
 * @public
 */
export type Turn = { index: number } | { wakeAt: string };

/**
 * Whose turn it is. The steps of one target are done in their order, and one
 * target after the other; the next begins as soon as those before it have ended
 * or wait for people to merge a request. Undefined when all have ended.
 *
 * @param last - the step that was looked at last: its target goes on if it can,
 * then come those after it, so that none is left behind
 * @public
 */
export function nextTurn(
  steps: ReadonlyArray<
    Pick<StepRecord, 'uses' | 'state' | 'target' | 'wakeAt'>
  >,
  now: Date,
  last?: number,
): Turn | undefined {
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

/** Of each target that has begun or may begin, the first step that has not ended. */
function openSteps(
  steps: ReadonlyArray<Pick<StepRecord, 'uses' | 'state' | 'target'>>,
): number[] {
  const open: number[] = [];
  let mayBegin = true;
  for (const target of new Set(steps.map(step => step.target))) {
    const own = (step: { target?: string }) => step.target === target;
    const index = steps.findIndex(step => own(step) && !hasEnded(step));
    const hasBegun = steps.some(step => own(step) && step.state !== 'Pending');
    if (index >= 0 && (mayBegin || hasBegun)) {
      open.push(index);
    }
    mayBegin &&= index < 0 || waitsForMerge(steps[index]);
  }
  return open;
}

/** @internal */
export function waitsForMerge({
  uses,
  state,
}: Pick<StepRecord, 'uses' | 'state'>): boolean {
  return state === 'Running' && STEPS_THAT_WAIT_FOR_MERGE.includes(uses);
}

/**
 * Whether the promotion may pass over a failure of the step: it, or a bundle
 * that it belongs to, has `continueOnError`.
 *
 * @public
 */
export function isPassedOver(step: StepDefinition): boolean {
  return isPassedOverAt(step, {});
}

/**
 * The same, seen from a place: within a bundle, a failure in it counts also
 * where the promotion may pass over the bundle.
 *
 * @internal
 */
export function isPassedOverAt(
  step: StepDefinition,
  place: Pick<StepPlace, 'bundle' | 'target'>,
): boolean {
  return (
    step.continueOnError ||
    bundlesAround(step).some(
      bundle => bundle.continueOnError && !isWithin(place, bundle, step.target),
    )
  );
}

/** Whether a step failed that may not be passed over. @internal */
export function hasFailure(steps: readonly StepOutcome[]): boolean {
  return steps.some(
    ({ state, passedOver }) =>
      state === 'Aborted' ||
      (!passedOver && (state === 'Failed' || state === 'Errored')),
  );
}

/**
 * The worst of the steps that may not be passed over. Skipped ones leave it
 * Succeeded; while any step has not ended it is Running.
 *
 * @internal
 */
export function worstOf(
  steps: readonly StepOutcome[],
): Exclude<PromotionPhase, 'Pending'> {
  if (nextStep(steps) !== undefined) {
    return 'Running';
  }
  const counting = steps
    .filter(step => !step.passedOver || step.state === 'Aborted')
    .map(step => step.state);
  return BAD.find(state => counting.includes(state)) ?? 'Succeeded';
}

/**
 * The phase of a promotion that has started: the worst of the steps that may
 * not be passed over. Skipped steps leave it Succeeded; while any step has not
 * ended it is Running.
 *
 * Where each target has a request of its own, each counts for itself: as many
 * as the stage requires are enough, whatever became of the requests of the
 * others. Who aborts a promotion means all of it.
 *
 * @param definitions - as in the plan
 * @param records - one for each
 * @param requiredTargets - of the stage; all if left out
 * @public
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
 *
 * @internal
 */
export function fatalFailure(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
): StepDefinition | undefined {
  const outcomes = outcomesOf(definitions, records);
  return definitions.find(
    ({ uses }, index) =>
      outcomes[index].state === 'Aborted' ||
      (hasFailure([outcomes[index]]) &&
        !STEPS_THAT_WAIT_FOR_MERGE.includes(uses)),
  );
}

/**
 * What each target came to, in the order of the steps, without those that were
 * left out since one before had failed; empty where they are not run for each.
 *
 * @param definitions - as in the plan
 * @param records - one for each
 * @public
 */
export function targetPhases(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
): Array<{ target: string; phase: Exclude<PromotionPhase, 'Pending'> }> {
  const outcomes = outcomesOf(definitions, records);
  const targets = new Set(definitions.flatMap(({ target }) => target ?? []));
  return [...targets]
    .filter(target => !isLeftOut(definitions, records, target))
    .map(target => ({
      target,
      phase: worstOf(
        outcomes.filter((_, index) => definitions[index].target === target),
      ),
    }));
}

function isLeftOut(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
  target: string,
): boolean {
  const first = definitions.findIndex(step => step.target === target);
  const begun = beginOf(definitions, records, target);
  return hasFailure(
    outcomesOf(definitions, records)
      .slice(0, first)
      .filter((_, index) => endedBefore(records[index], begun)),
  );
}

/** A step as far as its phase is about it. @public */
export type TimedStep = Pick<StepRecord, 'state'> &
  Partial<Pick<StepRecord, 'startedAt' | 'finishedAt'>>;

/** When the first step of a target was started; undefined: none was. @internal */
export function beginOf(
  definitions: readonly StepDefinition[],
  records: readonly TimedStep[],
  target: string | undefined,
): string | undefined {
  const [begun] = records
    .filter((_, index) => definitions[index].target === target)
    .flatMap(({ startedAt }) => startedAt ?? [])
    .sort(compareInstants);
  return begun;
}

/** Whether a step had ended when something else began, or that has not yet. @internal */
export function endedBefore(
  { finishedAt }: TimedStep,
  begun: string | undefined,
): boolean {
  return (
    begun === undefined ||
    (finishedAt !== undefined && compareInstants(finishedAt, begun) <= 0)
  );
}

function outcomesOf(
  definitions: readonly StepDefinition[],
  records: ReadonlyArray<Pick<StepRecord, 'state'>>,
): StepOutcome[] {
  return definitions.map((step, index) => ({
    state: records[index].state,
    passedOver: isPassedOver(step),
  }));
}
