import {
  Cluster,
  ClusterError,
  Kind,
  KubeCondition,
  KubeObject,
  PODS,
} from '../cluster';
import { CONTAINER, DISRUPTION } from './manifests';

export const JOBS: Kind = { apiVersion: 'batch/v1', plural: 'jobs' };

type Cause = { reason?: string; message?: string };

interface ContainerState {
  waiting?: Cause;
  running?: object;
  terminated?: Cause & { exitCode: number };
}

export interface Job extends KubeObject {
  status: { conditions?: KubeCondition[] };
}

export interface Pod extends KubeObject {
  status: Cause & {
    phase: string;
    conditions?: KubeCondition[];
    containerStatuses?: Array<{ name: string; state: ContainerState }>;
  };
}

/** The `Complete` or `Failed` condition, once the Job has finished. */
export function finalConditionOf(job: Job): KubeCondition | undefined {
  return job.status.conditions?.find(
    ({ type, status }) =>
      status === 'True' && (type === 'Complete' || type === 'Failed'),
  );
}

/**
 * Lists a Job's pods in attempt order. Timestamps have a resolution of one
 * second, so failed pods sort first.
 */
export async function podsOf(cluster: Cluster, job: Job): Promise<Pod[]> {
  const { items } = await cluster.list<Pod>(PODS, {
    labelSelector: `batch.kubernetes.io/controller-uid=${job.metadata.uid}`,
  });
  const rank = ({ status, metadata }: Pod) =>
    `${status.phase === 'Failed' ? 0 : 1} ${metadata.creationTimestamp}`;
  return items.sort((a, b) => rank(a).localeCompare(rank(b)));
}

export function stateOf(pod: Pod | undefined): ContainerState {
  return (
    pod?.status.containerStatuses?.find(({ name }) => name === CONTAINER)
      ?.state ?? {}
  );
}

/** The eviction of a pod that the Job replaces. A pod that succeeded still counts. */
export function evictionOf({ status }: Pod): KubeCondition | undefined {
  return status.phase === 'Succeeded'
    ? undefined
    : status.conditions?.find(
        each =>
          each.type === DISRUPTION.type && each.status === DISRUPTION.status,
      );
}

/** Whether the kubelet will never start the container, although it keeps trying. */
export function cannotStart(pod: Pod | undefined): boolean {
  const { waiting } = stateOf(pod);
  return waiting?.reason === 'InvalidImageName' || violatesNonRoot(waiting);
}

function violatesNonRoot({ reason, message = '' }: Cause = {}): boolean {
  return (
    reason === 'CreateContainerConfigError' && message.includes('runAsNonRoot')
  );
}

/** Describes the state of a pod, or why it is not running, in one sentence. */
export function describePod(pod: Pod): string {
  const { waiting, running, terminated } = stateOf(pod);
  const subject = `Pod ${pod.metadata.name}`;
  const unscheduled = pod.status.conditions?.find(
    ({ type, status }) => type === 'PodScheduled' && status === 'False',
  );
  if (pod.status.reason) {
    return `${subject} was stopped${formatCause(pod.status)}.`;
  }
  if (terminated) {
    return `${subject} exited with code ${terminated.exitCode}${formatCause(
      terminated,
    )}.`;
  }
  if (unscheduled) {
    return `${subject} cannot be scheduled${formatCause(unscheduled)}.`;
  }
  if (violatesNonRoot(waiting)) {
    return `${subject} cannot start${formatCause(
      waiting,
    )}. Set \`user\` to an ID, or give the image a numeric \`USER\` other than 0.`;
  }
  if (waiting?.reason?.includes('Image')) {
    return `${subject} cannot pull the image${formatCause(
      waiting,
    )}. Check \`image\` and the service account's pull secrets.`;
  }
  return running
    ? `${subject} is running.`
    : `${subject} is waiting to start${formatCause(waiting)}.`;
}

/**
 * Also reads events, the only record of a missing volume or of a pod rejected
 * by a quota or policy.
 */
export async function describeProgress(
  cluster: Cluster,
  job: Job,
  latest: Pod | undefined,
): Promise<string> {
  const isEvicted = latest && evictionOf(latest);
  const pod = isEvicted ? undefined : latest;
  if (pod && stateOf(pod).waiting?.reason !== 'ContainerCreating') {
    return describePod(pod);
  }
  const [state, reason] = pod
    ? [`Pod ${pod.metadata.name} is waiting to start`, 'FailedMount']
    : [
        isEvicted ? 'It is waiting for a replacement pod' : 'It has no pod yet',
        'FailedCreate',
      ];
  const { uid } = (pod ?? job).metadata;
  try {
    const { items } = await cluster.list<Cause>(
      { apiVersion: 'v1', plural: 'events' },
      { fieldSelector: `involvedObject.uid=${uid},reason=${reason}` },
    );
    return `${state}${formatCause(items.at(-1) ?? stateOf(pod).waiting)}.`;
  } catch (error) {
    if (error instanceof ClusterError) {
      return `${state}, and its events cannot be read. ${error.message}`;
    }
    throw error;
  }
}

export function formatCause({ reason, message }: Cause = {}): string {
  const text = [reason, message?.trim()].filter(Boolean).join(': ');
  return text && ` (${text})`;
}
