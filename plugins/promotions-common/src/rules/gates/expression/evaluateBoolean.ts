import { SnapshotIndex } from '../../lookup/SnapshotIndex';
import { evaluateExpression, gateContext } from '../../../expression';
import { conditionsNamed, variablesOf } from '../../../expression/uses';
import { FreightWithStatus, Stage } from '../../../model';
import { withoutBackticks } from '../../../lib/sentences';
import { GateContext } from '../GateRule';
import { freightWithOrigins } from './origins';

const NONE: readonly number[] = [];

export type BooleanResult = { value: boolean } | { error: string };

/** Variables that do not depend on the stage. */
const STAGE_INDEPENDENT_VARIABLES = new Set(['freight', 'entity', 'pipeline']);

/** Results by snapshot, expression and freight. */
const resultCache = new WeakMap<
  SnapshotIndex,
  Map<string, Map<FreightWithStatus, BooleanResult>>
>();

/**
 * Evaluates a boolean expression. The result is cached across stages if it
 * depends only on the freight.
 */
export function evaluateBoolean(
  expression: string,
  gateContextInput: GateContext,
): BooleanResult {
  if (expression.includes('origins')) {
    return evaluateWith(expression, gateContextInput, {
      freight: freightWithOrigins(gateContextInput),
    });
  }
  for (const name of variablesOf(expression)) {
    if (!STAGE_INDEPENDENT_VARIABLES.has(name)) {
      return evaluateWith(expression, gateContextInput);
    }
  }
  const { index, freight } = gateContextInput;
  let forSnapshot = resultCache.get(index);
  if (!forSnapshot) {
    forSnapshot = new Map();
    resultCache.set(index, forSnapshot);
  }
  let results = forSnapshot.get(expression);
  if (!results) {
    results = new Map();
    forSnapshot.set(expression, results);
  }
  let result = results.get(freight);
  if (!result) {
    result = evaluateWith(expression, gateContextInput);
    results.set(freight, result);
  }
  return result;
}

/**
 * Evaluates a boolean expression without caching.
 *
 * @param extraVariables - Added to the variables that every gate has.
 */
export function evaluateWith(
  expression: string,
  { index, stage, freight, now }: GateContext,
  extraVariables?: Record<string, unknown>,
): BooleanResult {
  let value: unknown;
  try {
    const { snapshot } = index;
    const context = gateContext({ snapshot, stage, freight, now });
    value = evaluateExpression(
      expression,
      extraVariables ? Object.assign(context, extraVariables) : context,
    );
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return { error: withoutBackticks(why) };
  }
  return typeof value === 'boolean'
    ? { value }
    : {
        error: `The result must be true or false, not ${typeName(value)}.`,
      };
}

function typeName(value: unknown): string {
  if (value === null) {
    return 'null';
  }
  if (Array.isArray(value)) {
    return 'a list';
  }
  return typeof value === 'object' ? 'a map' : `a ${typeof value}`;
}

/** Sorted expiry times by snapshot, stage and expression. */
const expiries = new WeakMap<
  SnapshotIndex,
  Map<Stage, Map<string, readonly number[]>>
>();

/**
 * Returns the expiry times of the conditions that the expression can read,
 * including past ones. Its value changes by itself only at these times.
 */
export function conditionChanges(
  expression: string,
  { index, stage }: Pick<GateContext, 'index' | 'stage'>,
): readonly number[] {
  let forSnapshot = expiries.get(index);
  if (!forSnapshot) {
    forSnapshot = new Map();
    expiries.set(index, forSnapshot);
  }
  let forStage = forSnapshot.get(stage);
  if (!forStage) {
    forStage = new Map();
    forSnapshot.set(stage, forStage);
  }
  let instants = forStage.get(expression);
  if (!instants) {
    instants = expiriesOf(expression, index, stage);
    forStage.set(expression, instants);
  }
  return instants;
}

function expiriesOf(
  expression: string,
  index: SnapshotIndex,
  stage: Stage,
): readonly number[] {
  const expiring = index.expiring();
  if (expiring.length === 0) {
    return NONE;
  }
  const named = conditionsNamed(expression);
  if (named.none) {
    return NONE;
  }
  return expiring
    .filter(({ condition }) => named.mayRead(condition, stage.name))
    .map(({ expiry }) => expiry);
}

/**
 * Maximum number of future times to evaluate an expression at, per freight. The
 * next one triggers a new decision regardless.
 */
export const MAX_TRIES = 50;

/** The same limit for expressions that do not depend on the freight. */
export const MAX_SHARED_TRIES = 1_000;
