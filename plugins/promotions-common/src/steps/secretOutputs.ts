import { templateExpressions } from '../expression';
import { PARAMETERS } from '../expression/secrets';
import { ANY_MEMBER, memberNames, pathsOf } from '../expression/uses';
import { outputsAt, sealedOutputOf } from './outputs';
import {
  enclosingBundles,
  isCondition,
  placeOfBundle,
  placeOfStep,
  StepPlace,
} from './scope';
import { definitionsOf, StepWork } from './variables';

/** Stands for a secret value while references to outputs are resolved. */
const SECRET = Symbol('secret');

/**
 * The keys of a step's `with` that read a secret output of an earlier step,
 * directly or through the parameters of bundles.
 *
 * @public
 */
export function fieldsWithSecretOutputs(
  work: StepWork,
  index: number,
): string[] {
  if (!work.steps.some(sealedOutputOf)) {
    return [];
  }
  const definitions = definitionsOf(work);
  const place = placeOfStep(definitions, index);
  return Object.entries(definitions[index].with)
    .filter(([, value]) => readsSecret(work, place, expressionsIn(value)))
    .map(([field]) => field);
}

/**
 * Whether the `if` of a step, or of a bundle around it, reads a secret output.
 *
 * @public
 */
export function conditionReadsSecretOutput(
  work: StepWork,
  index: number,
): boolean {
  if (!work.steps.some(sealedOutputOf)) {
    return false;
  }
  const definitions = definitionsOf(work);
  const step = definitions[index];
  const reads = (condition: string | undefined, place: StepPlace) =>
    isCondition(condition) && readsSecret(work, place, [condition]);
  return (
    reads(step.if, placeOfStep(definitions, index)) ||
    enclosingBundles(step).some(bundle =>
      reads(bundle.if, placeOfBundle(definitions, bundle, step.target)),
    )
  );
}

function readsSecret(
  work: StepWork,
  place: StepPlace,
  expressions: string[],
): boolean {
  if (expressions.length === 0) {
    return false;
  }
  const definitions = definitionsOf(work);
  const marked = work.steps.map(step => ({
    ...step,
    output: Object.fromEntries(
      (sealedOutputOf(step)?.keys ?? []).map(key => [key, SECRET]),
    ),
  }));
  const outputs = outputsAt(definitions, marked, place);
  const paths = expressions.flatMap(source => pathsOf(source, 'outputs'));
  if (paths.some(path => reachesSecret(outputs, path))) {
    return true;
  }
  const { bundle, target } = place;
  if (!bundle) {
    return false;
  }
  const named = new Set(
    expressions.flatMap(source => [...memberNames(source, PARAMETERS)]),
  );
  const providedValues = Object.entries(bundle.parameters)
    .filter(([name]) => named.has(name) || named.has(ANY_MEMBER))
    .flatMap(([, value]) => expressionsIn(value));
  return readsSecret(
    work,
    placeOfBundle(definitions, bundle, target),
    providedValues,
  );
}

/** Whether the path leads into a secret, or to a map that contains one. */
function reachesSecret(value: unknown, path: string[]): boolean {
  if (typeof value !== 'object' || value === null) {
    return value === SECRET;
  }
  return Object.entries(value).some(
    ([key, member]) =>
      (path.length === 0 || key === path[0]) &&
      reachesSecret(member, path.slice(1)),
  );
}

function expressionsIn(value: unknown): string[] {
  return templateExpressions(value).map(({ expression }) => expression);
}
