import { StepScopeOptions } from '../../../expression';
import { charge, Work } from '../../../lib/budget';
import { Cursor } from '../../Cursor';
import { durationAt } from '../../durations';
import { bundleNameOf, defaultStepId } from '../../normalizeSteps';
import { Path } from '../../path';
import { DocumentReach, DocumentRegistry, StepPlace } from '../../registry';
import { Report } from '../../Report';

/** State shared by all step checks. */
export interface Checks {
  registry: DocumentRegistry;
  /** If absent, access to external resources is not checked. */
  reach?: DocumentReach;
  report: Report;
  /** `spec.tasks`, by name. */
  bundles: ReadonlyMap<string, Cursor>;
  /** The origins of the pipeline, or those that the stage requests. */
  origins: readonly string[];
  /** The main origin of each origin, if it is an alternative. */
  mainOf: ReadonlyMap<string, string | undefined>;
  /** Target names, by stage name. */
  stages: ReadonlyMap<string, readonly string[]>;
}

export interface StepCheckContext
  extends Omit<StepScopeOptions, 'origins'>, Checks {
  /** Variables whose values are already known. */
  known: Record<string, unknown>;
  /** Where the steps run. For a bundle, only known where it is used. */
  stepPlace?: StepPlace;
  /**
   * Whether steps see earlier steps or run as independent tasks. For a bundle,
   * only known where it is used.
   */
  order?: 'sequential' | 'parallel';
}

/** A step under validation, and where to report its errors. */
export interface StepCursor {
  step: Cursor;
  /** Maps a path within the step to a document path. */
  place(path: Path): Path;
  /** Whether it is a task of a phase, where `retry` has another meaning. */
  task?: boolean;
  /** The timeout of its phase, in milliseconds. */
  phaseTimeout?: number;
  /** The strategy that it belongs to. */
  strategy?: string;
  /** Further variables whose values are known for this step. */
  known?: Record<string, unknown>;
}

/** Starts a slice for a step, and counts the work that every step takes. */
export function* beginStep(
  { place }: StepCursor,
  { vars = [], parameters = [] }: StepCheckContext,
): Work {
  yield { path: place([]), activity: 'steps' };
  charge(10 + (vars.length + parameters.length) / 10);
}

/** Wraps steps that appear literally in the document. */
export function declaredSteps(steps: Cursor[]): StepCursor[] {
  return steps.map(step => ({
    step,
    place: path => [...step.path, ...path],
  }));
}

/** Returns the explicit or default id of each step. */
export function idsOf(steps: readonly StepCursor[]): string[] {
  return steps.map(({ step }, index) =>
    step.get('id').exists ? (step.get('id').text ?? '') : defaultStepId(index),
  );
}

/** Returns the ids of the steps that are visible to the step at `index`. */
export function earlierIds(
  ids: readonly string[],
  index: number,
  { order, earlier = [] }: Pick<StepCheckContext, 'order' | 'earlier'>,
): string[] {
  charge(((earlier.length + 1) * ids.length) / 200);
  return order === 'parallel'
    ? []
    : [...earlier.filter(id => !ids.includes(id)), ...ids.slice(0, index)];
}

/**
 * Returns where a step runs, with its effective timeout.
 *
 * @param whole - the top-level step if `step` is in a bundle, otherwise the
 * step itself
 */
export function placeFor(
  step: Cursor,
  { task, phaseTimeout = Infinity, step: whole }: StepCursor,
  stepPlace: StepPlace,
): StepPlace {
  const taskTimeout = task ? timeoutOf(whole, Infinity) : Infinity;
  const timeout = Math.min(phaseTimeout, timeoutOf(step, taskTimeout));
  return Number.isFinite(timeout) ? { ...stepPlace, timeout } : stepPlace;
}

function timeoutOf(step: Cursor, fallback: number): number {
  return durationAt(step.get('retry').get('timeout'), fallback);
}

/** Returns the name of the bundle that a step uses, if any. */
export function usedBundle(step: Cursor): string | undefined {
  const { text } = step.get('uses');
  return text === undefined ? undefined : bundleNameOf(text);
}
