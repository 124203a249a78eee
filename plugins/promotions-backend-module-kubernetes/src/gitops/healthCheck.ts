import {
  ConditionReport,
  HealthCheck,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import { KubeObject } from '../cluster';
import { annotationOf, ObjectLocation } from '../watch/objects';

const MAX_TYPE_NAME_LENGTH = 48;
const TYPE_PREFIXES = { argocd: 'ArgoCD', flux: 'Flux' };

/** A check of the step's object that verification waits for. */
export function blockingCheck(
  uses: keyof typeof TYPE_PREFIXES,
  object: KubeObject,
  { target, stage }: Pick<StepContext<unknown>, 'target' | 'stage'>,
  config: HealthCheck['with'] & ObjectLocation & { kind?: string },
): HealthCheck {
  const { cluster, namespace, kind, name } = config;
  // Objects in different clusters often have the same name.
  const id = digest([cluster, namespace, kind, name].filter(Boolean).join('/'));
  const annotated = annotationOf(object, 'target');
  return {
    type: [
      TYPE_PREFIXES[uses],
      name.slice(0, MAX_TYPE_NAME_LENGTH),
      id.slice(0, 6),
    ].join('.'),
    uses,
    with: config,
    target: (target ?? stage.targets.find(item => item.name === annotated))
      ?.name,
    blocking: true,
  };
}

/**
 * Adapts a condition's report to a step's check. An object that was renamed or
 * moved is no evidence against the version, and a rollback could not reach it.
 */
export function checkReport(report: ConditionReport): ConditionReport {
  return ['NotFound', 'Deleting'].includes(report.reason ?? '')
    ? { ...report, status: 'Unknown' }
    : report;
}

export function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
