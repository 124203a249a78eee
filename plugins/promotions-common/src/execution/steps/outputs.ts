import { StepDefinition, StepRecord } from '../../model';
import { hasEnded } from './phase';
import {
  isBelow,
  pathOf,
  placeOfStep,
  enclosingScopes,
  StepPlace,
} from './scope';

/** The reserved key under which a stored output keeps its secret values. */
export const SEALED_OUTPUT = '$sealed';

/** The reserved key under which a stored output lists its texts that are numbers. */
export const LONG_NUMBERS = '$longNumbers';

/**
 * The encrypted secret members of an output. The members themselves are `***`.
 */
export interface SealedOutput {
  keys: string[];
  /** Names of the secrets from which the encryption key is derived. */
  secrets: string[];
  data: string;
}

export function sealedOutputOf(step: StepRecord): SealedOutput | undefined {
  const sealed = step.output?.[SEALED_OUTPUT] as SealedOutput | undefined;
  return Array.isArray(sealed?.keys) ? sealed : undefined;
}

/** The step as expressions and the API show it. */
export function withoutSealedOutput(step: StepRecord): StepRecord {
  if (!step.output || !(sealedOutputOf(step) || step.output[LONG_NUMBERS])) {
    return step;
  }
  const {
    [SEALED_OUTPUT]: _sealed,
    [LONG_NUMBERS]: _numbers,
    ...output
  } = step.output;
  return { ...step, output };
}

/**
 * Returns the `outputs` variable of a step: `outputs.<id>` for each earlier
 * step (empty if it had no output), and `outputs.<bundle>.<id>` for steps in
 * bundles.
 *
 * Inside a bundle, its own step IDs shadow the outer ones. Steps of other
 * targets are not visible.
 */
export function stepOutputs(
  definitions: readonly StepDefinition[],
  records: readonly StepRecord[],
  index: number,
): Record<string, unknown> {
  return outputsAt(definitions, records, placeOfStep(definitions, index));
}

export function outputsAt(
  definitions: readonly StepDefinition[],
  records: readonly StepRecord[],
  place: StepPlace,
): Record<string, unknown> {
  const paths = definitions.map(pathOf);
  const visible: Outputs = new Map();
  for (const scope of enclosingScopes(place)) {
    const inScope = definitions.flatMap((step, index) =>
      step.target === place.target && isBelow(paths[index], scope)
        ? { index, path: paths[index].slice(scope.length) }
        : [],
    );
    // The bundle's IDs shadow outer ones even before their steps have run.
    inScope.forEach(({ path }) => visible.delete(path[0]));
    for (const { index, path } of inScope) {
      const record = records[index];
      if (index < place.index && record && hasEnded(record)) {
        put(visible, path, withoutSealedOutput(record).output ?? {});
      }
    }
    // The enclosing bundle has not finished.
    enclosingBundle(place, scope).forEach(id => visible.delete(id));
  }
  return toObject(visible);
}

type Outputs = Map<string, Outputs | Record<string, unknown>>;

/** The ID of the enclosing bundle within a scope. */
function enclosingBundle(place: StepPlace, scope: string[]): string[] {
  return enclosingScopes(place)
    .filter(path => path.length === scope.length + 1)
    .map(path => path[scope.length]);
}

function put(
  into: Outputs,
  [first, ...rest]: string[],
  output: Record<string, unknown>,
) {
  if (rest.length === 0) {
    into.set(first, output);
    return;
  }
  const found = into.get(first);
  const inner: Outputs = found instanceof Map ? found : new Map();
  into.set(first, inner);
  put(inner, rest, output);
}

function toObject(outputs: Outputs): Record<string, unknown> {
  return Object.fromEntries(
    [...outputs].map(([id, value]) => [
      id,
      value instanceof Map ? toObject(value) : value,
    ]),
  );
}
