import { StepBundle, StepDefinition } from '../../model';

/**
 * A position from which earlier steps are resolved. A bundle's position is that
 * of its first step, but outside the bundle.
 */
export interface StepPlace {
  /** Index in the step list. Only earlier steps are visible. */
  index: number;
  /** The innermost enclosing bundle. */
  bundle?: StepBundle;
  target?: string;
}

export function placeOfStep(
  definitions: readonly StepDefinition[],
  index: number,
): StepPlace {
  const { bundle, target } = definitions[index];
  return { index, bundle, target };
}

export function placeOfBundle(
  definitions: readonly StepDefinition[],
  bundle: StepBundle,
  target: string | undefined,
): StepPlace {
  const index = definitions.findIndex(step => isWithin(step, bundle, target));
  return { index, bundle: bundle.parent, target };
}

/** The enclosing bundles, innermost first. */
export function enclosingBundles({
  bundle,
}: {
  bundle?: StepBundle;
}): StepBundle[] {
  return bundle ? [bundle, ...enclosingBundles({ bundle: bundle.parent })] : [];
}

/** Whether a step belongs to the bundle for the given target. */
export function isWithin(
  step: { bundle?: StepBundle; target?: string },
  bundle: StepBundle,
  target: string | undefined,
): boolean {
  return (
    step.target === target &&
    enclosingBundles(step).some(({ id }) => id === bundle.id)
  );
}

/** Whether an `if` is set and not blank. */
export function isCondition(text: string | undefined): text is string {
  return text !== undefined && text.trim() !== '';
}

/**
 * IDs from the outermost bundle to the step, such as `['deploy', 'update']`.
 */
export function pathOf({ id, target }: StepDefinition): string[] {
  return idPath(
    target === undefined ? id : id.slice(0, id.lastIndexOf(`@${target}`)),
  );
}

function idPath(id: string): string[] {
  return id.split('/');
}

/** Paths of the enclosing scopes, outermost first. */
export function enclosingScopes(place: StepPlace): string[][] {
  return [
    [],
    ...enclosingBundles(place)
      .map(({ id }) => idPath(id))
      .reverse(),
  ];
}

export function isBelow(path: string[], scope: string[]): boolean {
  return (
    path.length > scope.length && scope.every((part, i) => path[i] === part)
  );
}
