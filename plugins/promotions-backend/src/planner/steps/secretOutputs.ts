import {
  templateExpressions,
  PARAMETERS,
  ANY_MEMBER,
  memberNames,
  pathsOf,
  outputsAt,
  sealedOutputOf,
  enclosingBundles,
  isCondition,
  placeOfBundle,
  placeOfStep,
  StepPlace,
  definitionsOf,
  StepWork,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRecord } from '@promotions/backstage-plugin-promotions-common';

/** Stands for a selected output while references to outputs are resolved. */
const SELECTED = Symbol('selected');

/** Selects keys of a step's output. */
export type OutputSelector = (step: StepRecord) => readonly string[];

const secretKeys: OutputSelector = step => sealedOutputOf(step)?.keys ?? [];

/**
 * The keys of a step's `with` that read a secret output of an earlier step,
 * directly or through the parameters of bundles.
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
    .filter(([, value]) =>
      expressionsRead(work, place, expressionsIn(value), secretKeys),
    )
    .map(([field]) => field);
}

/**
 * Whether the `if` of a step, or of a bundle around it, reads a secret output.
 */
export function conditionReadsSecretOutput(
  work: StepWork,
  index: number,
): boolean {
  return (
    work.steps.some(sealedOutputOf) && conditionReads(work, index, secretKeys)
  );
}

/**
 * Whether the `with` or a condition of a step reads one of the selected
 * outputs.
 */
export function readsOutput(
  work: Pick<StepWork, 'plan' | 'steps'>,
  index: number,
  select: OutputSelector,
): boolean {
  const definitions = definitionsOf(work);
  const place = placeOfStep(definitions, index);
  const expressions = expressionsIn(definitions[index].with);
  return (
    expressionsRead(work, place, expressions, select) ||
    conditionReads(work, index, select)
  );
}

function conditionReads(
  work: Pick<StepWork, 'plan' | 'steps'>,
  index: number,
  select: OutputSelector,
): boolean {
  const definitions = definitionsOf(work);
  const step = definitions[index];
  const reads = (condition: string | undefined, place: StepPlace) =>
    isCondition(condition) && expressionsRead(work, place, [condition], select);
  return (
    reads(step.if, placeOfStep(definitions, index)) ||
    enclosingBundles(step).some(bundle =>
      reads(bundle.if, placeOfBundle(definitions, bundle, step.target)),
    )
  );
}

function expressionsRead(
  work: Pick<StepWork, 'plan' | 'steps'>,
  place: StepPlace,
  expressions: string[],
  select: OutputSelector,
): boolean {
  if (expressions.length === 0) {
    return false;
  }
  const definitions = definitionsOf(work);
  const marked = work.steps.map(step => ({
    ...step,
    output: Object.fromEntries(select(step).map(key => [key, SELECTED])),
  }));
  const outputs = outputsAt(definitions, marked, place);
  const paths = expressions.flatMap(source => pathsOf(source, 'outputs'));
  if (paths.some(path => reachesSelected(outputs, path))) {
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
  return expressionsRead(
    work,
    placeOfBundle(definitions, bundle, target),
    providedValues,
    select,
  );
}

/** Whether the path leads into a selected output, or to a map that contains one. */
function reachesSelected(value: unknown, path: string[]): boolean {
  if (typeof value !== 'object' || value === null) {
    return value === SELECTED;
  }
  return Object.entries(value).some(
    ([key, member]) =>
      (path.length === 0 || key === path[0]) &&
      reachesSelected(member, path.slice(1)),
  );
}

function expressionsIn(value: unknown): string[] {
  return templateExpressions(value).map(({ expression }) => expression);
}
