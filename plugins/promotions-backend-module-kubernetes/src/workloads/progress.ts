import {
  isObserved,
  readProgress as readCanary,
  Rollout,
} from '../canaries/rollout';
import { KubeCondition, KubeObject } from '../cluster';
import { PodSpecOwner } from './images';
import { WorkloadKind } from './kinds';

type Count =
  | 'observedGeneration'
  | 'replicas'
  | 'updatedReplicas'
  | 'readyReplicas'
  | 'availableReplicas'
  | 'unavailableReplicas'
  | 'desiredNumberScheduled'
  | 'updatedNumberScheduled'
  | 'numberAvailable';

export interface LabelSelector {
  matchLabels?: Record<string, string>;
}

/** The fields used here, across all kinds. The API server has validated them. */
export interface WorkloadObject extends KubeObject {
  spec: PodSpecOwner & {
    replicas?: number;
    paused?: boolean;
    suspend?: boolean;
    progressDeadlineSeconds?: number;
    selector?: LabelSelector;
    strategy?: { type?: string; canary?: { trafficRouting?: object } };
    updateStrategy?: { type: string; rollingUpdate?: { partition?: number } };
    workloadRef?: { kind?: string; name: string };
  };
  status?: Partial<Record<Count, number>> & {
    currentRevision?: string;
    updateRevision?: string;
    phase?: string;
    workloadObservedGeneration?: string;
    conditions?: Array<KubeCondition & { lastTransitionTime?: string }>;
  };
}

/** The state of any kind of long-running workload. */
export interface Progress {
  /** Until its controller has observed the latest change, the other fields are about an earlier one. */
  isObserved: boolean;
  desired: number;
  available: number;
  /** Whether a pod is not available, even if enough others are. */
  hasUnavailable?: boolean;
  /** Describes the pods that the rollout has not replaced yet. */
  outdated?: string;
  isPaused?: boolean;
  /** Its pods keep their template until a user deletes them. */
  isOnDelete?: boolean;
  /** Set if a partition keeps some or all pods on the previous template. */
  isPartitioned?: boolean;
  hasOldPods?: boolean;
  /** The rollout itself leaves no pod running for a while. */
  expectsDowntime?: boolean;
  /**
   * Set while too few pods are available: the time after which that counts as
   * an outage instead of scaling up, in epoch milliseconds.
   */
  minimumDueAt?: number;
  isPastDeadline?: boolean;
  /** A quota or an admission policy refuses its pods. */
  cannotCreatePods?: boolean;
  /** A Rollout that was aborted, or has missed its deadline. */
  isDegraded?: boolean;
  /** The shares of a Rollout's traffic, in percent, if it has a router. */
  traffic?: { weight?: number; stableWeight?: number };
}

/** The reason of the condition `ReplicaFailure` while pods are refused. */
export const FAILED_CREATE = 'FailedCreate';

const OLD_PODS = 'old pods are still running';
const ROLLING = [
  'NewReplicaSetCreated',
  'FoundNewReplicaSet',
  'ReplicaSetUpdated',
];
const DEFAULT_DEADLINE_SECONDS = 600;

export const describeShortfall = (state: string, actual = 0, desired = 0) =>
  actual < desired ? `${actual} of ${desired} pods are ${state}` : undefined;

type Reader = (
  object: WorkloadObject,
) => Partial<Progress> & Pick<Progress, 'desired' | 'available'>;

const READERS = {
  Deployment({ spec, status = {} }) {
    const { replicas: desired = 1 } = spec;
    const { replicas = 0, updatedReplicas = 0, conditions = [] } = status;
    const find = (type: string) => conditions.find(it => it.type === type);
    const { reason = '' } = find('Progressing') ?? {};
    const minimum = find('Available');
    const failure = find('ReplicaFailure');
    const deadlineMs =
      (spec.progressDeadlineSeconds ?? DEFAULT_DEADLINE_SECONDS) * 1000;
    const hasOldPods = replicas > updatedReplicas;
    return {
      desired,
      available: status.availableReplicas ?? 0,
      hasUnavailable: Boolean(status.unavailableReplicas),
      hasOldPods,
      outdated:
        describeShortfall('updated', updatedReplicas, desired) ??
        (hasOldPods ? OLD_PODS : undefined),
      expectsDowntime:
        ROLLING.includes(reason) &&
        (!hasOldPods || spec.strategy?.type === 'Recreate'),
      minimumDueAt:
        minimum?.status === 'False'
          ? new Date(minimum.lastTransitionTime ?? 0).getTime() + deadlineMs
          : undefined,
      isPastDeadline: reason === 'ProgressDeadlineExceeded',
      cannotCreatePods:
        failure?.status === 'True' && failure.reason === FAILED_CREATE,
    };
  },
  StatefulSet({ spec, status = {} }) {
    const { replicas: desired = 1, updateStrategy } = spec;
    const { type, rollingUpdate } = updateStrategy ?? {};
    const partition = rollingUpdate?.partition ?? 0;
    const isUpdating = status.updateRevision !== status.currentRevision;
    const oldPods = isUpdating ? OLD_PODS : undefined;
    return {
      desired,
      available: status.readyReplicas ?? 0,
      outdated:
        rollingUpdate || type === 'OnDelete'
          ? describeShortfall(
              'updated',
              status.updatedReplicas,
              desired - partition,
            )
          : oldPods,
      expectsDowntime: isUpdating && desired === 1 && partition === 0,
      ...(isUpdating && partition > 0 && { isPartitioned: true }),
    };
  },
  DaemonSet({ status = {} }) {
    const { desiredNumberScheduled: desired = 0 } = status;
    return {
      desired,
      available: status.numberAvailable ?? 0,
      outdated: describeShortfall(
        'updated',
        status.updatedNumberScheduled,
        desired,
      ),
    };
  },
  Rollout(object) {
    const { replicas: desired = 1 } = object.spec;
    const {
      replicas = 0,
      availableReplicas = 0,
      updatedReplicas = 0,
      phase,
    } = object.status ?? {};
    const rollout = object as Rollout;
    const { weight, stableWeight } = readCanary(rollout) ?? {};
    const { stableRS, currentPodHash } = rollout.status ?? {};
    // Without a router, every pod gets traffic, also those of a canary that was undone.
    // With one, and in a blue-green Rollout, old pods stay for a while without any.
    const { canary } = object.spec.strategy ?? {};
    const oldPodsServe =
      canary && !canary.trafficRouting && replicas > updatedReplicas;
    return {
      isObserved: isObserved(rollout),
      desired,
      available: availableReplicas,
      outdated:
        oldPodsServe || (stableRS && stableRS !== currentPodHash)
          ? OLD_PODS
          : describeShortfall('updated', updatedReplicas, desired),
      isPaused: phase === 'Paused',
      isDegraded: phase === 'Degraded',
      traffic: { weight, stableWeight },
    };
  },
} satisfies Record<string, Reader>;

/** @returns undefined for a CronJob, which has no rollout */
export function readProgress(
  kind: WorkloadKind,
  object: WorkloadObject,
): Progress | undefined {
  const { metadata, spec, status = {} } = object;
  return kind === 'CronJob'
    ? undefined
    : {
        isObserved:
          (status.observedGeneration ?? 0) >= (metadata.generation ?? 1),
        isPaused: spec.paused,
        isOnDelete: spec.updateStrategy?.type === 'OnDelete',
        ...READERS[kind](object),
      };
}
