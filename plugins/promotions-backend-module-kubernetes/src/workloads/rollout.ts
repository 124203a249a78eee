import { Diagnosis } from '@promotions/backstage-plugin-promotions-node/engine';
import { KubeCondition, KubeObject } from '../cluster';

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

export interface Workload extends KubeObject {
  spec: {
    replicas?: number;
    paused?: boolean;
    progressDeadlineSeconds?: number;
    strategy?: { type: string };
    updateStrategy?: { type: string; rollingUpdate?: { partition?: number } };
    template?: { spec: { containers: Array<{ image: string }> } };
  };
  status: Partial<Record<Count, number>> & {
    currentRevision?: string;
    updateRevision?: string;
    conditions?: Array<KubeCondition & { lastTransitionTime?: string }>;
  };
}

export interface Rollout {
  status: 'True' | 'False' | 'Unknown';
  reason: string;
  /** Sentence fragment that follows the workload's name. */
  description: string;
  diagnosis?: Diagnosis;
}

/** The state of any kind of workload. */
interface Progress {
  desired: number;
  available: number;
  /** Describes the pods that the rollout has not replaced yet. */
  outdated?: string;
  /** The rollout itself leaves no pod running for a while. */
  expectsDowntime?: boolean;
  /** Too few pods have been available for longer than scaling up may take. */
  staysBelowMinimum?: boolean;
  isPastDeadline?: boolean;
}

const OLD_PODS = 'old pods are still running';
const ROLLING = [
  'NewReplicaSetCreated',
  'FoundNewReplicaSet',
  'ReplicaSetUpdated',
];
const DEFAULT_DEADLINE_SECONDS = 600;

const describeShortfall = (state: string, actual = 0, desired = 0) =>
  actual < desired ? `${actual} of ${desired} pods are ${state}` : undefined;

const progressOf = {
  Deployment({ spec, status }: Workload): Progress {
    const { replicas: desired = 1 } = spec;
    const { replicas = 0, updatedReplicas = 0, conditions = [] } = status;
    const { reason = '' } =
      conditions.find(({ type }) => type === 'Progressing') ?? {};
    const minimum = conditions.find(({ type }) => type === 'Available');
    const deadline =
      (spec.progressDeadlineSeconds ?? DEFAULT_DEADLINE_SECONDS) * 1000;
    const hasOldPods = replicas > updatedReplicas;
    return {
      desired,
      available: status.availableReplicas ?? 0,
      outdated:
        describeShortfall('updated', updatedReplicas, desired) ??
        (hasOldPods ? OLD_PODS : undefined),
      expectsDowntime:
        ROLLING.includes(reason) &&
        (!hasOldPods || spec.strategy?.type === 'Recreate'),
      staysBelowMinimum:
        minimum?.status === 'False' &&
        Date.now() - new Date(minimum.lastTransitionTime ?? 0).getTime() >
          deadline,
      isPastDeadline: reason === 'ProgressDeadlineExceeded',
    };
  },
  StatefulSet({ spec, status }: Workload): Progress {
    const { replicas: desired = 1, updateStrategy } = spec;
    const { rollingUpdate } = updateStrategy ?? {};
    const partition = rollingUpdate?.partition ?? 0;
    const isUpdating = status.updateRevision !== status.currentRevision;
    const oldPods = isUpdating ? OLD_PODS : undefined;
    return {
      desired,
      available: status.readyReplicas ?? 0,
      outdated: rollingUpdate
        ? describeShortfall(
            'updated',
            status.updatedReplicas,
            desired - partition,
          )
        : oldPods,
      expectsDowntime: isUpdating && desired === 1 && partition === 0,
    };
  },
  DaemonSet({ status }: Workload): Progress {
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
};

/**
 * `True` when `kubectl rollout status` would finish. `False` is evidence against
 * the version that the stage runs, so an unfinished rollout is `Unknown`.
 *
 * @param isDesired - whether an image is the version that the stage should run
 */
export function rolloutOf(
  kind: keyof typeof progressOf,
  workload: Workload,
  isDesired: (image: string) => boolean,
): Rollout {
  const { metadata, spec, status } = workload;
  const unknown = (reason: string, description: string): Rollout => ({
    status: 'Unknown',
    reason,
    description,
  });
  if (spec.updateStrategy?.type === 'OnDelete') {
    return unknown(
      'NoRollout',
      'has the update strategy OnDelete. Only RollingUpdate is supported',
    );
  }
  if ((status.observedGeneration ?? 0) < (metadata.generation ?? 1)) {
    return unknown(
      'Progressing',
      'is not ready: its controller has not observed the latest change',
    );
  }
  const progress = progressOf[kind](workload);
  const shortage = describeShortfall(
    'available',
    progress.available,
    progress.desired,
  );
  const isDown = progress.available === 0 || progress.staysBelowMinimum;
  if (shortage && isDown && !progress.expectsDowntime) {
    return {
      status: 'False',
      reason: 'Unavailable',
      description: `is unavailable: ${shortage}`,
    };
  }
  if (progress.isPastDeadline) {
    const containers = spec.template?.spec.containers ?? [];
    const isOwn = containers.some(({ image }) => isDesired(image));
    return {
      status: isOwn ? 'False' : 'Unknown',
      ...(!isOwn && { diagnosis: { health: 'notReady' } }),
      reason: 'ProgressDeadlineExceeded',
      description: 'exceeded its rollout deadline. Check its new pods',
    };
  }
  const unfinished = progress.outdated ?? shortage;
  if (!unfinished) {
    return {
      status: 'True',
      reason: 'RolledOut',
      description: 'is rolled out',
    };
  }
  if (spec.paused) {
    return unknown('Paused', `is paused: ${unfinished}`);
  }
  const health =
    shortage || status.unavailableReplicas ? 'notReady' : 'healthy';
  return {
    ...unknown('Progressing', `is not ready: ${unfinished}`),
    diagnosis: { health },
  };
}
