import { varsScopeIn } from '../../../expression';
import { Work } from '../../../lib/budget';
import { Cursor } from '../../Cursor';
import { durationAt } from '../../durations';
import { checkExternalFiles, checkExternalObject } from '../../externalStages';
import { Report } from '../../Report';
import { GIT_STEP } from '../../gitSteps';
import { StepDocument } from '../../schema/steps';
import { CONTROLLER_KEYS } from '../../schema/controllers';
import { MERGE_KEYS } from '../../schema/pullRequests';
import {
  keysOf,
  STRATEGY_KEYS,
  STRATEGIES,
  Strategy,
  StrategyField,
  strategyFields,
} from '../../schema/strategies';
import { strategyErrorPath, strategySteps } from '../../strategies';
import { formatCodeList, formatValue } from '../../../lib/suggest';
import { nameAndLabels } from '../conditions';
import { checkExpressions } from '../configuration';
import { phasesOf } from '../phases';
import { requestedOrigins } from '../upstreams';
import { checkRender } from './render';
import { checkSteps } from './steps';
import { declaredSteps, Checks, StepCursor, StepCheckContext } from './context';
import { checkExpandedSteps } from './expandedSteps';

/**
 * Maximum number of steps per promotion after expanding bundles and targets.
 */
export const MAX_PROMOTION_STEPS = 1_000;

/**
 * Checks the steps and tasks of a stage.
 *
 * @returns the number of steps after expanding bundles
 */
export function* checkStageSteps(stage: Cursor, checks: Checks): Work<number> {
  yield { path: stage.path };
  const promotion = stage.get('promotion');
  const target = promotion.get('forEachTarget').value === true;
  const vars = promotion.get('vars');
  const requested = requestedOrigins(stage) ?? checks.origins;
  const origins = [
    ...new Set(
      requested.flatMap(name => [name, checks.mainOf.get(name) ?? name]),
    ),
  ];
  checkExpressions(vars, varsScopeIn({ target, origins }), checks.report);
  checkStrategy(promotion, checks.report);
  checkExternalObject(stage, checks.registry, checks.report);
  checkTargets(stage, checks.report);
  const context: StepCheckContext = {
    ...checks,
    origins,
    target,
    known: { vars: vars.isMap ? vars.value : {} },
    vars: vars.entries().map(([name]) => name),
    order: 'sequential',
    stepPlace: {
      stage: stage.get('name').text ?? '',
      stages: checks.stages,
      task: false,
    },
  };
  const steps = stepsOf(stage);
  yield* checkSteps(steps, context);
  const count = yield* checkExpandedSteps(steps, context, MAX_PROMOTION_STEPS);
  checkCount(stage, count, checks.report);
  return count + (yield* checkTasks(stage, context));
}

function* checkTasks(stage: Cursor, context: StepCheckContext): Work<number> {
  const tasks = phasesOf(stage).flatMap(({ key, tasks: all }) => {
    const phaseTimeout = durationAt(key.get('timeout'), Infinity);
    return declaredSteps(all).map(task => ({
      ...task,
      task: true,
      phaseTimeout,
    }));
  });
  const { stepPlace } = context;
  const taskContext = {
    ...context,
    target: false,
    order: 'parallel' as const,
    stepPlace: stepPlace && { ...stepPlace, task: true },
  };
  yield* checkSteps(tasks, taskContext);
  return yield* checkExpandedSteps(tasks, taskContext, MAX_PROMOTION_STEPS);
}

/** Returns the declared steps, or those that the strategy expands to. */
export function stepsOf(stage: Cursor): StepCursor[] {
  const promotion = stage.get('promotion');
  const strategy = strategyOf(promotion);
  if (promotion.get('steps').exists || strategy === undefined) {
    return declaredSteps(promotion.get('steps').items());
  }
  if (
    STRATEGY_KEYS[strategy].needs.some(field => !promotion.get(field).exists)
  ) {
    return [];
  }
  const steps = strategySteps({ ...(promotion.value as object), strategy });
  return (strategy === 'external' ? selectReadSteps(steps) : steps).map(
    step => ({
      step: new Cursor(step),
      strategy,
      place: path => {
        // The key may be inherited from `spec.promotion`.
        const [key, ...rest] = strategyErrorPath(step.id, path);
        return [...promotion.get(String(key)).path, ...rest];
      },
      // Supply `stage`, so that the object's name is known and its grant is checked now. At
      // run time, a missing grant would fail the sync only after the push.
      ...(CONTROLLER_KEYS.some(key => step.uses.startsWith(key)) && {
        known: { stage: nameAndLabels(stage) },
      }),
    }),
  );
}

/**
 * Selects the steps to validate in an external stage: those before the commit, which name
 * the repository and file to read. The later steps never run, and the grant for the Argo CD
 * or Flux object is checked with the stage's conditions.
 */
function selectReadSteps(steps: StepDocument[]): StepDocument[] {
  const commit = steps.findIndex(({ uses }) => uses === GIT_STEP.commit);
  return steps[0]?.with?.url ? steps.slice(0, commit) : [];
}

function strategyOf(promotion: Cursor): Strategy | undefined {
  const { text } = promotion.get('strategy');
  return STRATEGIES.find(strategy => strategy === text);
}

/** Checks that the strategy has its required fields and no unrelated ones. */
function checkStrategy(promotion: Cursor, report: Report) {
  const strategy = strategyOf(promotion);
  if (promotion.get('strategy').exists && promotion.get('steps').exists) {
    report.add(
      promotion.get('steps').path,
      '`strategy` and `steps` cannot be used together. Remove one of the two.',
      'key',
    );
  }
  if (promotion.get('strategy').exists && !strategy) {
    return;
  }
  if (strategy === 'render') {
    checkRender(promotion, report);
  } else if (strategy === 'commit' || strategy === 'pull-request') {
    checkChange(promotion, strategy, report);
  } else if (strategy === 'external') {
    checkExternalFiles(promotion, report);
  }
  const [first, second] = CONTROLLER_KEYS.filter(
    key => promotion.get(key).exists,
  );
  if (second) {
    report.add(
      promotion.get(second).path,
      `${formatValue(first)} and ${formatValue(
        second,
      )} cannot be used together. Remove one of the two.`,
      'key',
    );
  }
  const needs = strategy ? STRATEGY_KEYS[strategy].needs : [];
  for (const field of Object.keys(strategyFields) as StrategyField[]) {
    const { path, exists } = promotion.get(field);
    if (!exists && needs.includes(field)) {
      report.add(
        path,
        `Strategy ${formatValue(strategy ?? '')} requires the key ${formatValue(
          field,
        )}.`,
      );
    } else if (exists && !keysOf(strategy).includes(field)) {
      report.add(path, misplacedFieldMessage(field, strategy), 'key');
    } else if (
      exists &&
      MERGE_KEYS.some(key => key === field) &&
      promotion.get('merge').value !== true
    ) {
      report.add(
        path,
        `${formatValue(
          field,
        )} applies only with \`merge: true\`. Add that, or remove it.`,
        'key',
      );
    }
  }
}

function checkChange(promotion: Cursor, strategy: Strategy, report: Report) {
  if (!promotion.get('update').exists && !promotion.get('kustomize').exists) {
    report.add(
      promotion.get('update').path,
      `Strategy ${formatValue(
        strategy,
      )} requires the key \`update\` or \`kustomize\`.`,
    );
  }
}

function misplacedFieldMessage(
  field: StrategyField,
  strategy?: Strategy,
): string {
  const others = STRATEGIES.filter(other => keysOf(other).includes(field));
  const prefix = `${formatValue(field)} applies only to ${
    others.length > 1 ? 'strategies' : 'strategy'
  } ${formatCodeList(others)}`;
  return strategy
    ? `${prefix}, not to ${formatValue(
        strategy,
      )}. Remove it, or choose another strategy.`
    : `${prefix}. Add \`strategy\`, or remove it.`;
}

function checkTargets(stage: Cursor, report: Report) {
  const forEach = stage.get('promotion').get('forEachTarget');
  if (forEach.value === true && stage.get('targets').items().length === 0) {
    report.add(
      forEach.path,
      'The stage has no targets, so its steps would never run. Add `targets`, or remove `forEachTarget`.',
      'key',
    );
  }
}

function checkCount(stage: Cursor, steps: number, report: Report) {
  const promotion = stage.get('promotion');
  const targets =
    promotion.get('forEachTarget').value === true
      ? stage.get('targets').items().length
      : 1;
  if (steps * targets <= MAX_PROMOTION_STEPS) {
    return;
  }
  const list = promotion.get('steps');
  report.add(
    list.exists ? list.path : promotion.get('strategy').path,
    `A promotion would have more than ${MAX_PROMOTION_STEPS} steps after expanding bundles${
      targets > 1 ? ` and repeating them for ${targets} targets` : ''
    }. Use fewer steps.`,
    'key',
  );
}
