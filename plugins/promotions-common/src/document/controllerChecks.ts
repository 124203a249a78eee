import { sha256 } from '@noble/hashes/sha2';
import { bytesToHex } from '@noble/hashes/utils';
import { stageContext } from '../expression/gateContext';
import { isRecord } from '../lib/isRecord';
import { ConditionWatch, Stage } from '../model';
import { hasTemplate } from './checks/configuration';
import { toConditionWatch } from './normalize';
import { knownSteps } from './referencedPlaces';

const MAX_TYPE_NAME_LENGTH = 48;
const TYPE_PREFIXES = { argocd: 'ArgoCD', flux: 'Flux' };
const GENERATED_TYPE = new RegExp(
  `^(${Object.values(TYPE_PREFIXES).join('|')})\\..+\\.[0-9a-f]{6}$`,
);

export type Controller = keyof typeof TYPE_PREFIXES;

/** The steps that register a health check, and the source that it uses. */
const SOURCES = new Map<string, Controller>([
  ['argocd-sync', 'argocd'],
  ['argocd-update', 'argocd'],
  ['flux-reconcile', 'flux'],
]);

type Location = Record<'cluster' | 'namespace' | 'name', string> & {
  kind?: string;
};

/** The condition type of the health check of an Argo CD or Flux object. */
export function controllerCheckType(
  uses: Controller,
  { cluster, namespace, kind, name }: Location,
): string {
  // Objects in different clusters often have the same name.
  const path = [cluster, namespace, kind, name].filter(Boolean).join('/');
  const id = bytesToHex(sha256(new TextEncoder().encode(path))).slice(0, 6);
  return [TYPE_PREFIXES[uses], name.slice(0, MAX_TYPE_NAME_LENGTH), id].join(
    '.',
  );
}

/** Returns the name that users see for a condition type, which hides generated ones. */
export function conditionName(type: string): string {
  return GENERATED_TYPE.test(type) ? 'Healthy' : type;
}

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
