import {
  checkExpression,
  ExpressionError,
  stepConditionScopeIn,
  stepScopeIn,
  templateExpressions,
  templateSecrets,
} from '../../../expression';
import { PARAMETERS } from '../../../expression/secrets';
import { memberNames } from '../../../expression/uses';
import { secretParameters } from '../../../steps/secrets';
import { Work } from '../../../support/budget';
import { MAX_NESTING } from '../../normalizeSteps';
import { formatPath, Path } from '../../path';
import { shown } from '../../suggest';
import { checkFilledIn } from '../configuration';
import {
  asWritten,
  beginStep,
  earlierIds,
  idsOf,
  placeFor,
  StepCursor,
  Surroundings,
  usedBundle,
} from './surroundings';
import { Use } from './Use';

/**
 * Checks the steps of bundles with the parameters of each use, and counts the
 * steps after expanding bundles.
 *
 * @param limit - stops once the count exceeds this
 */
export function* checkWrittenOut(
  steps: readonly StepCursor[],
  surroundings: Surroundings,
  limit: number,
): Work<number> {
  let count = 0;
  function* walk(
    list: readonly StepCursor[],
    around: Surroundings,
    use?: Use,
  ): Work {
    const ids = idsOf(list);
    for (const [index, step] of list.entries()) {
      yield* beginStep(step, around);
      const earlier = earlierIds(ids, index, around);
      if (count > limit) {
        return;
      }
      const name = usedBundle(step.step);
      if (use) {
        checkWithin(step, { ...around, earlier }, use);
      }
      if (name === undefined) {
        count += 1;
        continue;
      }
      const bundle = around.bundles.get(name);
      if (bundle && !use?.isWithin(name) && (use?.depth ?? 0) < MAX_NESTING) {
        const inner = new Use(step, bundle, use);
        yield* walk(
          asWritten(bundle.get('steps').items()),
          {
            ...around,
            earlier,
            order: 'sequential',
            known: { ...around.known, [PARAMETERS]: inner.known(around.known) },
          },
          inner,
        );
      }
    }
  }
  yield* walk(steps, surroundings);
  return count;
}

/** Checks one step of a bundle with the parameters of a use. */
function checkWithin(
  { step }: StepCursor,
  surroundings: Surroundings,
  use: Use,
) {
  const { registry, reach, report, known, target, stands } = surroundings;
  const stood = stands && placeFor(step, use.outermost, stands);
  const whose = ` This occurs where ${shown(
    formatPath(use.outermost.place([])),
  )} uses the bundle.`;
  const tell = (path: Path, message: string, at: 'key' | 'value' = 'value') => {
    const { path: place, given } = use.placeOf(step, path);
    // Errors that do not depend on the use are already reported on the bundle.
    if (!report.has(place, message)) {
      report.add(place, given ? message : `${message}${whose}`, at);
    }
  };
  const uses = step.get('uses').text;
  const runner = uses === undefined ? undefined : registry.steps.get(uses);
  if (runner) {
    checkFilledIn({
      config: step.get('with'),
      schema: runner.schema.config,
      secretFields: runner.secretFields,
      bundle: use.asBundle(),
      needs: runner.needs?.bind(runner),
      problems: config => (stood && runner.problems?.(config, stood)) ?? [],
      reach,
      report: { add: tell },
      known,
      place: path => ['with', ...path],
    });
  }
  const expressions = expressionsOf(step);
  if (
    !target &&
    expressions.some(
      ({ expression }) => memberNames(expression, 'target').size > 0,
    )
  ) {
    report.add(
      use.outermost.place(['uses']),
      use.outermost.task
        ? `Bundle ${shown(
            use.name,
          )} uses \`target\`, which is not available in tasks. Use another bundle.`
        : `Bundle ${shown(
            use.name,
          )} uses \`target\`, but the steps do not run per target. Add \`forEachTarget: true\`, or use another bundle.`,
    );
  }
  checkNames(expressions, surroundings, tell);
  checkSecrets(expressions, use, tell);
}

/**
 * Checks that the steps, variables and origins that a bundle uses exist here.
 */
function checkNames(
  expressions: FoundExpression[],
  { vars, earlier, origins }: Surroundings,
  tell: (path: Path, message: string) => void,
) {
  for (const { path, expression } of expressions) {
    // Fast path: most expressions use none of these.
    if (!/\b(?:vars|outputs|status|origins)\b/.test(expression)) {
      continue;
    }
    const scope = path[0] === 'if' ? stepConditionScopeIn : stepScopeIn;
    const { variables: _all, ...named } = scope({ vars, earlier, origins });
    try {
      checkExpression(expression, named);
    } catch (error) {
      if (!(error instanceof ExpressionError)) {
        throw error;
      }
      tell(path, error.message);
    }
  }
}

/** Checks that secrets passed as parameters are only forwarded. */
function checkSecrets(
  expressions: FoundExpression[],
  use: Use,
  tell: (path: Path, message: string) => void,
) {
  const holding = holdingSecrets(use);
  if (holding.size === 0) {
    return;
  }
  for (const { path, expression } of expressions) {
    if (path[0] === 'if') {
      for (const name of memberNames(expression, PARAMETERS)) {
        if (holding.has(name)) {
          tell(
            path,
            `Parameter \`${name}\` contains a secret and cannot be used in a condition.`,
          );
        }
      }
      continue;
    }
    try {
      templateSecrets(`\${{ ${expression} }}`, holding.keys());
    } catch (error) {
      if (!(error instanceof ExpressionError)) {
        throw error;
      }
      tell(path, error.message);
    }
  }
}

function holdingSecrets(use: Use): ReadonlyMap<string, unknown> {
  try {
    return secretParameters(use.asBundle());
  } catch (error) {
    if (error instanceof ExpressionError) {
      // Reported where the parameters are passed.
      return new Map();
    }
    throw error;
  }
}

interface FoundExpression {
  /** Relative to the step. */
  path: Path;
  expression: string;
}

function expressionsOf(step: StepCursor['step']): FoundExpression[] {
  const condition = step.get('if').text;
  return [
    ...withExpressions(step),
    ...(condition === undefined
      ? []
      : [{ path: ['if'], expression: condition }]),
  ];
}

function withExpressions(step: StepCursor['step']): FoundExpression[] {
  try {
    return templateExpressions({ with: step.get('with').value });
  } catch (error) {
    if (error instanceof ExpressionError) {
      return [];
    }
    throw error;
  }
}
