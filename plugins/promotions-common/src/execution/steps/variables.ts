import {
  ExpressionError,
  freightContext,
  pipelineContext,
  renderTemplate,
  stageContext,
  templateExpressions,
} from '../../expression';
import { originsContext } from '../../expression/freightContext';
import { PARAMETERS } from '../../expression/secrets';
import { ANY_MEMBER, memberNames } from '../../expression/uses';
import { TemplateScope } from '../../expression/AuthoredText';
import {
  Promotion,
  PromotionFacts,
  Stage,
  StepBundle,
  StepDefinition,
  StepRecord,
} from '../../model';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';
import { outputsAt } from './outputs';
import {
  enclosingBundles,
  placeOfBundle,
  placeOfStep,
  StepPlace,
} from './scope';
import { secretParameters, stepSecrets } from '../../expression/stepSecrets';
import { allowMissingDigests } from './missingDigests';

/** A promotion or task, with its step records and expression inputs. */
export interface StepWork {
  /** Unset for a task whose freight arrived through a deployment event. */
  promotion?: Promotion;
  plan: { stage: Stage };
  /** One record per step of the plan. */
  steps: readonly StepRecord[];
  facts: PromotionFacts;
}

export function definitionsOf(work: Pick<StepWork, 'plan'>): StepDefinition[] {
  return work.plan.stage.promotion.steps;
}

/**
 * Returns the variables available in `vars`: `freight` (with `origins.<name>`
 * for each origin), `stage`, `pipeline`, `entity`, `promotion` (`id`, `stage`,
 * `reason`, `trigger`, `requestedBy`, `createdAt`, `rollback`), and `target` if the steps
 * run for each target.
 */
export function promotionVariables(
  { promotion, plan, facts }: StepWork,
  target?: string,
): Record<string, unknown> {
  return {
    freight: {
      ...freightContext(facts.freight),
      origins: originsContext(facts.freight, plan.stage.freight),
    },
    stage: stageContext(plan.stage),
    pipeline: pipelineContext(facts.pipeline),
    entity: facts.entity,
    promotion: promotion ? promotionContext(promotion, plan.stage) : {},
    ...(target !== undefined && { target: targetContext(plan.stage, target) }),
  };
}

function promotionContext(promotion: Promotion, { plannedAs }: Stage) {
  const { id, stage, reason, trigger, requestedBy, createdAt } = promotion;
  const rollback = isRollbackPromotion(promotion);
  return {
    id,
    stage: plannedAs?.name ?? stage,
    reason: reason ?? '',
    trigger,
    requestedBy,
    createdAt,
    rollback,
  };
}

function targetContext(stage: Stage, name: string) {
  const target = stage.targets.find(candidate => candidate.name === name);
  return { name, labels: target?.labels ?? {} };
}

/**
 * Returns the variables available in a step's `with`: those of
 * `promotionVariables`, the rendered `vars`, the outputs of earlier steps, and
 * the bundle `parameters` that it uses.
 *
 * @param secrets - Values of the secrets that `stepSecrets` lists.
 * @throws ExpressionError with the path in `vars` or the parameters.
 */
export function stepVariables(
  work: StepWork,
  index: number,
  secrets: Readonly<Record<string, string>> = {},
): Record<string, unknown> {
  const definitions = definitionsOf(work);
  const step = definitions[index];
  // Throws if an expression transforms a secret.
  stepSecrets(step);
  const place = placeOfStep(definitions, index);
  const named = parametersNamedIn({ with: step.with });
  return { ...variablesAt(work, place, named, secrets), secrets };
}

/** Returns the `vars` and bundle parameters around a step, outermost first. */
export function templateScopes(work: StepWork, index: number): TemplateScope[] {
  const definitions = definitionsOf(work);
  const step = definitions[index];
  const base = promotionVariables(work, step.target);
  const { vars } = work.plan.stage.promotion;
  const ofBundle = (bundle: StepBundle): TemplateScope => {
    const outer = placeOfBundle(definitions, bundle, step.target);
    return {
      name: 'parameters',
      templates: bundle.parameters,
      variablesFor: template =>
        variablesAt(work, outer, parametersNamedIn(template), {}),
    };
  };
  return [
    { name: 'vars', templates: vars, variablesFor: () => base },
    ...enclosingBundles(step).reverse().map(ofBundle),
  ];
}

/** The variables available in an `if`, which exclude secrets. */
export function variablesForCondition(
  work: StepWork,
  place: StepPlace,
  condition: string,
): Record<string, unknown> {
  const secretParams = secretParameters(place.bundle);
  const named = memberNames(condition, PARAMETERS);
  for (const name of named) {
    if (secretParams.has(name)) {
      throw new ExpressionError(
        `Parameter '${name}' contains a secret and cannot be used in a condition.`,
      );
    }
  }
  return allowMissingDigests(work, '', it => variablesAt(it, place, named, {}));
}

/** @param named - Only these parameters are evaluated. */
function variablesAt(
  work: StepWork,
  place: StepPlace,
  named: ReadonlySet<string>,
  secrets: Readonly<Record<string, string>>,
): Record<string, unknown> {
  const base = promotionVariables(work, place.target);
  const { vars } = renderTemplate(
    { vars: work.plan.stage.promotion.vars },
    base,
  ) as { vars: unknown };
  const outputs = outputsAt(definitionsOf(work), work.steps, place);
  return {
    ...base,
    vars,
    outputs,
    ...(place.bundle && {
      parameters: parametersOf(work, place, place.bundle, named, secrets),
    }),
  };
}

/** Parameters are evaluated in the scope just outside and before the bundle. */
function parametersOf(
  work: StepWork,
  place: StepPlace,
  bundle: StepBundle,
  named: ReadonlySet<string>,
  secrets: Readonly<Record<string, string>>,
): Record<string, unknown> {
  const parameters = Object.fromEntries(
    Object.entries(bundle.parameters).filter(
      ([name]) => named.has(name) || named.has(ANY_MEMBER),
    ),
  );
  const outer = placeOfBundle(definitionsOf(work), bundle, place.target);
  const variables =
    templateExpressions(parameters).length > 0
      ? variablesAt(work, outer, parametersNamedIn(parameters), secrets)
      : {};
  const rendered = renderTemplate(
    { parameters },
    { ...variables, secrets },
  ) as { parameters: Record<string, unknown> };
  return rendered.parameters;
}

function parametersNamedIn(template: unknown): Set<string> {
  return new Set(
    templateExpressions(template).flatMap(({ expression }) => [
      ...memberNames(expression, PARAMETERS),
    ]),
  );
}
