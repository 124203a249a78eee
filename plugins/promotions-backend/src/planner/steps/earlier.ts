import {
  StepDefinition,
  StepRecord,
  StepState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  targetStartedAt,
  endedBefore,
  isFailureIgnoredAt,
  StepOutcome,
  worstOf,
  enclosingBundles,
  isBelow,
  isCondition,
  isWithin,
  pathOf,
  enclosingScopes,
  StepPlace,
} from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * The earlier steps whose failure counts at a position. Excludes steps of other
 * targets that ran concurrently. Inside a bundle with its own `if`, only the
 * bundle's steps count, because the `if` covers the rest.
 */
export function earlierSteps(
  definitions: readonly StepDefinition[],
  records: readonly StepRecord[],
  place: StepPlace,
): StepOutcome[] {
  const conditional = enclosingBundles(place).find(bundle =>
    isCondition(bundle.if),
  );
  const startedAt = targetStartedAt(definitions, records, place.target);
  return definitions.slice(0, place.index).flatMap((step, index) =>
    (step.target !== place.target && !endedBefore(records[index], startedAt)) ||
    (conditional && !isWithin(step, conditional, place.target))
      ? []
      : {
          state: records[index].state,
          failureIgnored: isFailureIgnoredAt(step, place),
        },
  );
}

/**
 * The state of an earlier step or bundle. The ID is resolved from the innermost
 * scope outwards. Undefined if there is no such step.
 */
export function stateAt(
  definitions: readonly StepDefinition[],
  records: readonly StepRecord[],
  place: StepPlace,
  id: string,
): StepState | undefined {
  const segments = id.split('/');
  const own = definitions.map((step, index) => ({
    step,
    path: pathOf(step),
    index,
  }));
  for (const scope of enclosingScopes(place).reverse()) {
    const root = [...scope, segments[0]];
    const below = own.filter(
      ({ step, path }) =>
        step.target === place.target && isAtOrBelow(path, root),
    );
    if (below.length > 0) {
      const matched = below.filter(({ path }) =>
        isAtOrBelow(path, [...scope, ...segments]),
      );
      return matched.length > 0 &&
        matched.every(({ index }) => index < place.index)
        ? stateOf(
            [...scope, ...segments].join('/'),
            matched.map(({ step, index }) => ({
              step,
              record: records[index],
            })),
          )
        : undefined;
    }
  }
  return undefined;
}

/**
 * A bundle is skipped if all its steps are. Otherwise it has the state of its
 * worst step.
 */
function stateOf(
  id: string,
  steps: Array<{ step: StepDefinition; record: StepRecord }>,
): StepState {
  if (steps.every(({ record }) => record.state === 'Skipped')) {
    return 'Skipped';
  }
  const outcomes = steps.map(({ step, record }) => {
    const bundle = enclosingBundles(step).find(
      enclosing => enclosing.id === id,
    );
    return {
      state: record.state,
      failureIgnored: isFailureIgnoredAt(step, {
        bundle,
        target: step.target,
      }),
    };
  });
  return steps.length > 1 ? worstOf(outcomes) : steps[0].record.state;
}

function isAtOrBelow(path: string[], scope: string[]): boolean {
  return path.join('/') === scope.join('/') || isBelow(path, scope);
}
