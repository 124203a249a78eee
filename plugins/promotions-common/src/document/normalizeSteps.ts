import { InputError } from '@backstage/errors';
import { StepBundle, StepDefinition } from '../model';
import { charge } from '../lib/budget';
import { own } from '../lib/own';
import { parseDuration } from '../lib/time';
import { BundleDocument } from './schema/bundles';
import { StepDocument } from './schema/steps';

export type BundleDocuments = Readonly<Record<string, BundleDocument>>;

/** Maximum nesting depth of bundles. */
export const MAX_NESTING = 10;

const BUNDLE_PREFIX = 'task:';

/** Returns the bundle name if `uses` refers to a bundle. */
export function bundleNameOf(uses: string): string | undefined {
  return uses.startsWith(BUNDLE_PREFIX)
    ? uses.slice(BUNDLE_PREFIX.length)
    : undefined;
}

/** Returns `step-1` for the first step, and so on. */
export function defaultStepId(index: number): string {
  return `step-${index + 1}`;
}

/**
 * Applies defaults to the steps of a document and expands bundles. A step from
 * a bundle gets the id `<id>/<id in the bundle>`.
 *
 * @param bundles - `spec.tasks` of the document
 * @throws InputError if a bundle is unknown or recursive, or a duration is
 * invalid. `parsePipelineDocument` reports these errors with their positions.
 */
export function expandSteps(
  steps: readonly StepDocument[],
  bundles: BundleDocuments = {},
): StepDefinition[] {
  return expandWithin(steps, bundles, []);
}

/** @param within - the enclosing bundles, innermost first */
function expandWithin(
  steps: readonly StepDocument[],
  bundles: BundleDocuments,
  within: StepBundle[],
): StepDefinition[] {
  const [parent] = within;
  return steps.flatMap((step, index) => {
    charge(2, 'steps');
    const name = bundleNameOf(step.uses);
    const inner = step.id ?? defaultStepId(index);
    const id = parent ? `${parent.id}/${inner}` : inner;
    if (name === undefined) {
      return [normalizeStep(step, id, parent)];
    }
    const bundle = own(bundles, name);
    if (!bundle) {
      throw new InputError(`Unknown step bundle '${name}'.`);
    }
    if (within.length >= MAX_NESTING) {
      throw new InputError(
        `Step bundle '${name}' uses itself, or bundles are nested more than ${MAX_NESTING} levels deep.`,
      );
    }
    const used: StepBundle = {
      id,
      name,
      parameters: parametersOf(bundle, step.with),
      ...(step.if !== undefined && { if: step.if }),
      continueOnError: step.continueOnError ?? false,
      ...(parent && { parent }),
    };
    return expandWithin(bundle.steps, bundles, [used, ...within]);
  });
}

/** Resolves each parameter to the passed value, its default, or null. */
function parametersOf(
  { parameters = {} }: BundleDocument,
  args: Record<string, unknown> = {},
): Record<string, unknown> {
  const declared = Object.entries(parameters);
  charge(declared.length / 2, 'steps');
  return Object.fromEntries(
    declared.map(([name, parameter]) => [
      name,
      Object.hasOwn(args, name) ? args[name] : (parameter.default ?? null),
    ]),
  );
}

function normalizeStep(
  step: StepDocument,
  id: string,
  bundle: StepBundle | undefined,
): StepDefinition {
  const { timeout, ...retry } = step.retry ?? {};
  return {
    id,
    uses: step.uses,
    name: step.name,
    // Shared by all uses of a bundle, so that their size is counted once.
    with: step.with ?? {},
    if: step.if,
    continueOnError: step.continueOnError ?? false,
    retry: {
      ...retry,
      ...(timeout !== undefined && { timeout: parseDuration(timeout) }),
    },
    ...(bundle && { bundle }),
  };
}
