import { stageContext } from '../expression/gateContext';
import { isRecord } from '../lib/isRecord';
import { ConditionWatch, Stage } from '../model';
import { hasTemplate } from './checks/configuration';
import { Controller, controllerCheckType, Location } from './checkTypes';
import { toConditionWatch } from './normalize';
import { knownSteps } from './referencedPlaces';

/** The steps that register a health check, and the source that it uses. */
const SOURCES = new Map<string, Controller>([
  ['argocd-sync', 'argocd'],
  ['argocd-update', 'argocd'],
  ['flux-reconcile', 'flux'],
]);

/** A health check that a step of the document will register. */
export interface DeclaredCheck {
  watch: ConditionWatch;
  /** Whether it can tell the running version without the results of a promotion. */
  isSelfContained: boolean;
}

/**
 * Lists the health checks of the Argo CD and Flux objects that a stage names.
 *
 * @param variables - `pipeline` and `entity`, as far as they are known
 * @returns undefined if an object is known only during a promotion
 */
export function declaredChecks(
  stage: Stage,
  variables: Record<string, unknown>,
): DeclaredCheck[] | undefined {
  const steps = stage.promotion.steps.filter(
    step => SOURCES.has(step.uses) && step.with.healthCheck !== false,
  );
  const checks = knownSteps(
    { ...stage, promotion: { ...stage.promotion, steps } },
    { ...variables, vars: stage.promotion.vars, stage: stageContext(stage) },
  ).map(({ step, target, config }) => {
    const { cluster, namespace, kind, name, sources } = isRecord(config)
      ? config
      : step.with;
    const location = { cluster, namespace, name, ...(kind ? { kind } : {}) };
    const isKnown = (value: unknown) =>
      typeof value === 'string' && !hasTemplate(value);
    if (!Object.values(location).every(isKnown)) {
      return undefined;
    }
    const uses = SOURCES.get(step.uses)!;
    const type = controllerCheckType(uses, location as Location);
    return {
      watch: toConditionWatch({ type, uses, target, config: location }),
      isSelfContained: uses === 'argocd' && !sources,
    };
  });
  return checks.every(check => check !== undefined) ? checks : undefined;
}

/**
 * Lists the health checks to run although no promotion has registered them, as long as a
 * target has none: before the first promotion, and after one that skipped the target's sync
 * step. Without them, a step that waits for that target's report would get none.
 *
 * @param registered - the health checks of the stage's current freight
 */
export function earlyWatches(
  pipelineName: string | undefined,
  stage: Stage,
  registered: readonly ConditionWatch[],
): ConditionWatch[] {
  const blocking = registered.filter(it => it.blocking);
  const isNeedless =
    stage.targets.every(({ name }) =>
      blocking.some(({ target = name }) => target === name),
    ) || stage.conditions.some(({ uses }) => uses === 'argocd');
  const known = pipelineName ? { pipeline: { name: pipelineName } } : {};
  const declared = (isNeedless ? [] : declaredChecks(stage, known)) ?? [];
  const unregistered = declared.filter(
    ({ watch }) => !blocking.some(it => it.type === watch.type),
  );
  // After a rename in the document, the new object must not verify the release of the old one.
  const isRenamed = blocking.some(
    it => !declared.some(({ watch }) => watch.type === it.type),
  );
  return isRenamed
    ? []
    : unregistered.flatMap(it => (it.isSelfContained ? it.watch : []));
}
