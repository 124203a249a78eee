import {
  evaluateExpression,
  ExpressionError,
  parseExpression,
  hasFailedStep,
  enclosingBundles,
  isCondition,
  isWithin,
  placeOfBundle,
  placeOfStep,
  StepPlace,
  definitionsOf,
  StepWork,
  variablesForCondition,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StepBundle,
  StepState,
} from '@promotions/backstage-plugin-promotions-common';
import { earlierSteps, stateAt } from './earlier';
import { abortedAt } from './abortSteps';

const EARLIER_FAILURE = 'An earlier step failed.';

/** Whether a step should start. */
export type StartDecision =
  | { start: true }
  | { start: false; state: 'Skipped' | 'Errored'; message: string };

/**
 * Evaluates a step's `if`, once, before its first attempt. The step is skipped if
 * an earlier step failed without `continueOnError`, unless its `if` calls a status
 * function. An `if` that is invalid or not a boolean is an error.
 *
 * A bundle's `if` is evaluated first, against the steps before the bundle. If
 * it is false, all of the bundle's steps are skipped. If it is true, they
 * consider only failures within the bundle.
 *
 * The status functions are `always()`, `success()`, `failure()`, `aborted()` and
 * `status('id')`, which returns the state of an earlier step or bundle.
 */
export function decideStart(work: StepWork, index: number): StartDecision {
  const definitions = definitionsOf(work);
  const step = definitions[index];
  for (const bundle of enclosingBundles(step).reverse()) {
    const decision = decideBundle(work, index, bundle);
    if (!decision.start) {
      return decision;
    }
  }
  const place = placeOfStep(definitions, index);
  if (isCondition(step.if)) {
    return evaluateCondition(work, place, {
      condition: step.if,
      of: 'the step',
    });
  }
  return hasFailedStep(earlierSteps(definitions, work.steps, place))
    ? skipped(EARLIER_FAILURE)
    : { start: true };
}

function decideBundle(
  work: StepWork,
  index: number,
  bundle: StepBundle,
): StartDecision {
  const definitions = definitionsOf(work);
  const { target } = definitions[index];
  // If any of its steps has started, the condition was true.
  const began = definitions.some(
    (step, i) => isWithin(step, bundle, target) && work.steps[i].attempts > 0,
  );
  if (!isCondition(bundle.if) || began) {
    return { start: true };
  }
  const place = placeOfBundle(definitions, bundle, target);
  const of = `bundle '${bundle.id}'`;
  const decision = evaluateCondition(work, place, { condition: bundle.if, of });
  return !decision.start && decision.state === 'Errored' && place.index < index
    ? skipped(`The condition of ${of} is invalid.`)
    : decision;
}

function evaluateCondition(
  work: StepWork,
  place: StepPlace,
  { condition, of }: { condition: string; of: string },
): StartDecision {
  let result: unknown;
  try {
    const functions = conditionFunctions(work, place);
    const called = parseExpression(condition).names.functions;
    const checksStatus = Object.keys(functions).some(name => called.has(name));
    if (!checksStatus && functions.failure()) {
      return skipped(EARLIER_FAILURE);
    }
    result = evaluateExpression(
      condition,
      variablesForCondition(work, place, condition),
      { functions },
    );
  } catch (error) {
    if (!(error instanceof ExpressionError)) {
      throw error;
    }
    return errored(`The condition of ${of} is invalid: ${error.message}`);
  }
  if (typeof result !== 'boolean') {
    return errored(
      `The condition of ${of} must be true or false, not ${JSON.stringify(
        result,
      )?.slice(0, 100)}.`,
    );
  }
  return result
    ? { start: true }
    : skipped(`The condition of ${of} is false: ${condition.trim()}`);
}

function conditionFunctions(
  work: StepWork,
  place: StepPlace,
): Record<string, (id?: unknown) => boolean | StepState> {
  const definitions = definitionsOf(work);
  const failed = hasFailedStep(earlierSteps(definitions, work.steps, place));
  return {
    always: () => true,
    success: () => !failed,
    failure: () => failed,
    aborted: () => abortedAt(work) !== undefined,
    status: (id: unknown) => {
      const state = stateAt(definitions, work.steps, place, String(id));
      if (!state) {
        throw new Error(`unknown earlier step '${id}'`);
      }
      return state;
    },
  };
}

function skipped(message: string): StartDecision {
  return { start: false, state: 'Skipped', message };
}

function errored(message: string): StartDecision {
  return { start: false, state: 'Errored', message };
}
