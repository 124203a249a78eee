import { SeenDeployment } from '../sources';
import { ArgoCdFacts } from './argocdFacts';

type Workloads = NonNullable<SeenDeployment['workloads']>;

const WORKLOAD = /^(Deployment|StatefulSet|DaemonSet|Rollout)$/;
const AUTOSCALER = /^(HorizontalPodAutoscaler|ScaledObject)$/;
const SCHEDULED = /^(CronJob|ScaledJob|CronWorkflow)$/;

/**
 * Argo CD lists the images of all pods, without saying which pods have finished.
 * This collects the facts that tell them apart.
 */
export function workloadsOf(
  facts: ArgoCdFacts,
  { applied, isBehind }: Pick<Workloads, 'applied' | 'isBehind'>,
): Workloads {
  const workloads = ofKind(facts, WORKLOAD);
  return {
    applied,
    appliedAt: facts.finishedAt || undefined,
    healthySince: facts.healthSince || undefined,
    isOutOfSync:
      facts.sync !== 'Synced' &&
      (workloads.length === 0 || workloads.some(it => it.status !== 'Synced')),
    isBehind,
    olderPods: olderPods(facts, applied),
  };
}

function olderPods(
  facts: ArgoCdFacts,
  applied: string[],
): Workloads['olderPods'] {
  const results = facts.results ?? [];
  // A hook's finished pod explains the applied image after a rollout is undone.
  const hasHookPod = results.some(
    ({ hookType, images }) =>
      hookType && images?.some(image => applied.includes(image)),
  );
  if (hasHookPod && ofKind(facts, AUTOSCALER).length === 0) {
    return 'running';
  }
  const hasEarlierJob = ofKind(facts, /^Job$/).some(
    job => !results.some(({ name }) => name === job.name),
  );
  return hasEarlierJob || ofKind(facts, SCHEDULED).length > 0
    ? 'finished'
    : 'terminating';
}

function ofKind({ resources }: ArgoCdFacts, kind: RegExp) {
  return (resources ?? []).filter(resource => kind.test(resource.kind ?? ''));
}
