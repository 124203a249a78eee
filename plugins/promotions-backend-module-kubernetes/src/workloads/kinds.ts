import { z } from 'zod';
import { Kind } from '../cluster';

export const workloadKind = z.enum([
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'Rollout',
  'CronJob',
]);

export type WorkloadKind = z.output<typeof workloadKind>;

export const WORKLOAD_KINDS: Record<WorkloadKind, Kind> = {
  Deployment: { apiVersion: 'apps/v1', plural: 'deployments' },
  StatefulSet: { apiVersion: 'apps/v1', plural: 'statefulsets' },
  DaemonSet: { apiVersion: 'apps/v1', plural: 'daemonsets' },
  Rollout: { apiVersion: 'argoproj.io/v1alpha1', plural: 'rollouts' },
  CronJob: { apiVersion: 'batch/v1', plural: 'cronjobs' },
};

export interface WorkloadRef {
  kind: WorkloadKind;
  namespace: string;
  name: string;
}

/** A resource that a deployment tool lists. */
type Listed = Partial<Record<'group' | 'kind' | 'namespace' | 'name', string>>;

/** Selects the workloads. Other groups have kinds with the same names. */
export function selectWorkloadRefs(resources: Listed[]): WorkloadRef[] {
  return resources.flatMap(({ group, namespace, name, ...resource }) => {
    const { data: kind } = workloadKind.safeParse(resource.kind);
    const isWorkload =
      kind && WORKLOAD_KINDS[kind].apiVersion.startsWith(`${group}/`);
    return isWorkload && namespace && name ? { kind, namespace, name } : [];
  });
}

/** Whether a controller that Flux cannot assess decides what serves. */
export function hasCanaryController(resources: Listed[]): boolean {
  return (
    hasFlagger(resources) ||
    selectWorkloadRefs(resources).some(it => it.kind === 'Rollout')
  );
}

export function hasFlagger(resources: Listed[]): boolean {
  return resources.some(
    ({ group, kind }) => group === 'flagger.app' && kind === 'Canary',
  );
}
