import {
  checkExpression,
  ExpressionError,
  stepConditionScopeIn,
  stepScopeIn,
} from '../../../expression';
import { Work } from '../../../support/budget';
import { shown } from '../../suggest';
import { checkExpressions, checkFilledIn } from '../configuration';
import { unknownKind } from '../lookUp';
import {
  beginStep,
  earlierIds,
  idsOf,
  placeFor,
  StepCursor,
  Surroundings,
  usedBundle,
} from './surroundings';
import { checkUse } from './uses';

/**
 * Checks that each step uses an existing kind or bundle, that its expressions
 * use only names in scope, and that the known parts of its configuration are
 * valid.
 */
export function* checkSteps(
  steps: readonly StepCursor[],
  surroundings: Surroundings,
): Work {
  const ids = idsOf(steps);
  for (const [index, step] of steps.entries()) {
    yield* beginStep(step, surroundings);
    const earlier = surroundings.order && earlierIds(ids, index, surroundings);
    checkStepExpressions(step, { ...surroundings, earlier });
    if (usedBundle(step.step) === undefined) {
      checkStep(step, surroundings);
    } else {
      checkUse(step, surroundings);
    }
  }
}

function checkStepExpressions(
  { step, place }: StepCursor,
  surroundings: Surroundings,
) {
  const { report, reach } = surroundings;
  const scope = stepScopeIn({ ...surroundings, secret: reach?.secret });
  checkExpressions(step.get('with'), scope, report, path =>
    place(['with', ...path]),
  );
  const condition = step.get('if').text;
  if (condition === undefined) {
    return;
  }
  try {
    checkExpression(condition, stepConditionScopeIn(surroundings));
  } catch (error) {
    if (!(error instanceof ExpressionError)) {
      throw error;
    }
    report.add(place(['if']), error.message);
  }
}

function checkStep(
  whole: StepCursor,
  { registry, reach, report, known, stands }: Surroundings,
) {
  const { step, place, strategy } = whole;
  const stood = stands && placeFor(step, whole, stands);
  const uses = step.get('uses').text;
  const runner = uses === undefined ? undefined : registry.steps.get(uses);
  if (runner) {
    checkFilledIn({
      config: step.get('with'),
      schema: runner.schema.config,
      secretFields: runner.secretFields,
      needs: runner.needs?.bind(runner),
      problems: config => (stood && runner.problems?.(config, stood)) ?? [],
      reach,
      report,
      known,
      place: path => place(['with', ...path]),
    });
  } else if (uses !== undefined) {
    report.add(
      place(['uses']),
      strategy === undefined
        ? unknownKind('step', uses, registry.steps)
        : `Strategy ${shown(strategy)} requires the step ${shown(
            uses,
          )}, which is not installed. Ask an administrator to install its module, or use \`steps\` instead.`,
    );
  }
}
