import { templateExpressions } from '../../expression';
import { attempt } from '../../expression/attempt';
import { pathsOf } from '../../expression/uses';
import { Stage, StepDefinition } from '../../model';
import { enclosingBundles, isCondition } from '../../execution/steps/scope';
import { memoize } from '../../lib/memoize';
import { own } from '../../lib/own';
import { declaredSteps, taskSteps } from './definition';
import { isRecord } from '../../lib/isRecord';

/** Variables whose values can change after an approval. */
const MUTABLE_VARIABLES = ['freight', 'entity', 'pipeline', 'stage'];

const EDITABLE_FREIGHT_FIELDS = ['alias', 'labels', 'metadata'];

const MAX_CACHED_EXPRESSIONS = 2_000;

/** A variable, followed by the names of members. */
export type InputPath = readonly string[];

const pathsIn = memoize(MAX_CACHED_EXPRESSIONS, expression =>
  MUTABLE_VARIABLES.filter(variable => expression.includes(variable)).flatMap(
    variable => pathsOf(expression, variable).map(path => [variable, ...path]),
  ),
);

/**
 * Returns what the expressions of a stage's steps, tasks and vars read. A path
 * ends at an object that is used whole or indexed by a computed key.
 */
export function inputPathsOf(stage: Stage): InputPath[] {
  const paths = stageExpressions(stage).flatMap(pathsIn);
  return [...new Map(paths.map(path => [nameOf(path), path])).values()];
}

/** Returns the distinct expressions of a stage's steps, tasks and vars. */
export function stageExpressions(stage: Stage): string[] {
  const steps = [...declaredSteps(stage), ...taskSteps(stage)];
  const inVars = expressionsIn(stage.promotion.vars);
  return [...new Set([...inVars, ...steps.flatMap(stepExpressions)])];
}

/** Whether the stage reads a part of freight that users can edit. */
export function readsEditableFreight(stage: Stage): boolean {
  return inputPathsOf(stage).some(isEditableFreight);
}

/** Whether an input of the stage, by its name in the plan, can never change. */
export function isImmutableInput(stage: Stage, name: string): boolean {
  return inputPathsOf(stage).some(
    path =>
      nameOf(path) === name &&
      path[0] === 'freight' &&
      !isEditableFreight(path),
  );
}

/** Like {@link readsEditableFreight}, but only through `freight.origins`. */
export function readsEditableOrigins(stage: Stage): boolean {
  return inputPathsOf(stage)
    .filter(isEditableFreight)
    .some(([, member = 'origins']) => member === 'origins');
}

function isEditableFreight([variable, ...members]: InputPath): boolean {
  const field = members.at(members[0] === 'origins' ? 2 : 0);
  return (
    variable === 'freight' &&
    (field === undefined || EDITABLE_FREIGHT_FIELDS.includes(field))
  );
}

/** Returns the expressions of a step and of the bundles around it. */
export function stepExpressions(step: StepDefinition): string[] {
  const bundles = enclosingBundles(step);
  return [
    ...[step.with, ...bundles.map(({ parameters }) => parameters)].flatMap(
      expressionsIn,
    ),
    ...[step, ...bundles].map(item => item.if).filter(isCondition),
  ];
}

export function expressionsIn(template: unknown): string[] {
  // A template that cannot be parsed fails its step, so it reads nothing.
  return (
    attempt(() =>
      templateExpressions(template).map(({ expression }) => expression),
    ) ?? []
  );
}

/** Returns the value at each path that begins with one of the variables. */
export function valuesAt(
  paths: readonly InputPath[],
  variables: Record<string, unknown>,
): Record<string, unknown> {
  return Object.fromEntries(
    paths
      .filter(([variable]) => Object.hasOwn(variables, variable))
      .map(path => [nameOf(path), path.reduce(memberOf, variables)]),
  );
}

/** Anything but a plain object counts as a whole. */
function memberOf(value: unknown, name: string): unknown {
  return isRecord(value) ? own(value, name) : value;
}

/** The path as an expression; different paths have different names. */
function nameOf([variable, ...members]: InputPath): string {
  return members.reduce(
    (name, member) =>
      /^\w+$/.test(member)
        ? `${name}.${member}`
        : `${name}[${JSON.stringify(member)}]`,
    variable,
  );
}
