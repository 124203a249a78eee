import { CelFunc, celEnv, CelResult, CelValue, plan } from '@bufbuild/cel';
import { LRUCache } from 'lru-cache';
import { oncePerBudget } from '../lib/budget';
import { ExpressionError } from './ExpressionError';
import { customFunction, meteredFunctions } from './functions';
import { Meter } from './limits';
import { meter as addMeter } from './metering';
import { chargeParsing, Names, parseUncached } from './syntax';
import { fromJson, toJson } from './values';
import { withoutStackTraces } from '../lib/withoutStackTraces';

/** Custom functions that take and return JSON. */
export type Functions = Record<string, (...args: unknown[]) => unknown>;

interface Evaluation {
  meter: Meter;
  functions: Functions;
}

/**
 * The current evaluation. Plans are shared between evaluations, which is safe
 * because evaluation is synchronous.
 */
let running: Evaluation = { meter: new Meter(0), functions: {} };

/** An expression that is ready to be evaluated. */
export interface PlannedExpression {
  run: (bindings: Record<string, CelValue>) => CelResult;
  names: Names;
}

/** Size of the LRU cache of plans. */
const MAX_CACHED_PLANS = 500;
const plans = new LRUCache<string, PlannedExpression>({
  max: MAX_CACHED_PLANS,
});
const environments = new Map<string, ReturnType<typeof celEnv>>();

/** Evaluates a planned expression with the given functions and meter. */
export function runPlanned(
  planned: PlannedExpression,
  variables: Record<string, CelValue>,
  evaluation: Evaluation,
): CelResult {
  const outer = running;
  running = evaluation;
  try {
    // Errors are ordinary CEL values, and a loop can create thousands.
    return withoutStackTraces(() => planned.run(variables));
  } finally {
    running = outer;
  }
}

/**
 * Parses and plans an expression, or returns its cached plan.
 *
 * @throws ExpressionError
 */
export function planExpression(
  expression: string,
  functions: Functions,
): PlannedExpression {
  const signatures = Object.entries(functions)
    .map(([name, func]) => `${name}/${func.length}`)
    .sort()
    .join(' ');
  const key = `${signatures}\n${expression}`;
  return oncePerBudget(planExpression, key, () => {
    chargeParsing(expression);
    const planned =
      plans.get(key) ??
      makePlan(expression, environment(signatures, functions));
    plans.set(key, planned);
    return planned;
  });
}

function makePlan(
  expression: string,
  env: ReturnType<typeof celEnv>,
): PlannedExpression {
  const { root, names } = parseUncached(expression);
  addMeter(root);
  try {
    return { run: plan(env, root), names };
  } catch (error) {
    throw new ExpressionError(
      `The expression cannot be evaluated: ${(error as Error).message}`,
      { cause: error },
    );
  }
}

function environment(
  signatures: string,
  functions: Functions,
): ReturnType<typeof celEnv> {
  let env = environments.get(signatures);
  if (!env) {
    const custom = Object.entries(functions).map(([name, func]) =>
      delegateToCurrent(name, func.length),
    );
    env = celEnv({
      funcs: [...meteredFunctions(() => running.meter), ...custom],
    });
    environments.set(signatures, env);
  }
  return env;
}

function delegateToCurrent(name: string, parameters: number): CelFunc {
  return customFunction(name, parameters, args => {
    running.meter.charge(1);
    return fromJson(running.functions[name](...args.map(toJson))) ?? null;
  });
}
