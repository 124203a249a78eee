import { KubeCondition, KubeObject } from '../cluster';

type Count =
  | 'observedGeneration'
  | 'replicas'
  | 'updatedReplicas'
  | 'readyReplicas'
  | 'availableReplicas'
  | 'desiredNumberScheduled'
  | 'updatedNumberScheduled'
  | 'numberAvailable';

export interface Workload extends KubeObject {
  spec: {
    replicas?: number;
    updateStrategy?: { type: string; rollingUpdate?: { partition?: number } };
  };
  status: Partial<Record<Count, number>> & {
    currentRevision?: string;
    updateRevision?: string;
    conditions?: KubeCondition[];
  };
}

export interface Rollout {
  status: 'True' | 'False' | 'Unknown';
  reason: string;
  /** Follows the name of the workload. */
  says: string;
}

const waits = (why: string): Rollout => ({
  status: 'False',
  reason: 'Progressing',
  says: `is not ready: ${why}`,
});

const lacks = (what: string, has = 0, wanted = 0) =>
  has < wanted ? waits(`${has} of ${wanted} pods are ${what}`) : undefined;

/** What each kind still waits for. */
const obstacles = {
  Deployment({ spec, status }: Workload): Rollout | undefined {
    const { replicas = 0, updatedReplicas = 0, conditions = [] } = status;
    const reason = 'ProgressDeadlineExceeded';
    if (
      conditions.some(
        each => each.type === 'Progressing' && each.reason === reason,
      )
    ) {
      return {
        status: 'False',
        reason,
        says: 'made no progress within its deadline. Look at its pods',
      };
    }
    return (
      lacks('updated', updatedReplicas, spec.replicas) ??
      (replicas > updatedReplicas
        ? waits('old pods are still running')
        : lacks('available', status.availableReplicas, updatedReplicas))
    );
  },
  StatefulSet({ spec, status }: Workload): Rollout | undefined {
    const { replicas = 1, updateStrategy } = spec;
    const unready = lacks('ready', status.readyReplicas, replicas);
    if (updateStrategy?.rollingUpdate) {
      const { partition = 0 } = updateStrategy.rollingUpdate;
      return (
        unready ??
        lacks('updated', status.updatedReplicas, replicas - partition)
      );
    }
    return (
      unready ??
      (status.updateRevision === status.currentRevision
        ? undefined
        : waits('old pods are still running'))
    );
  },
  DaemonSet({ status }: Workload): Rollout | undefined {
    const wanted = status.desiredNumberScheduled;
    return (
      lacks('updated', status.updatedNumberScheduled, wanted) ??
      lacks('available', status.numberAvailable, wanted)
    );
  },
};

/** Judges as `kubectl rollout status` does. */
export function rolloutOf(
  kind: keyof typeof obstacles,
  workload: Workload,
): Rollout {
  const { metadata, spec, status } = workload;
  if (spec.updateStrategy?.type === 'OnDelete') {
    return {
      status: 'Unknown',
      reason: 'NoRollout',
      says: 'has the update strategy OnDelete. Only RollingUpdate can be judged',
    };
  }
  if ((status.observedGeneration ?? 0) < (metadata.generation ?? 1)) {
    return waits('its controller has not seen the last change yet');
  }
  return (
    obstacles[kind](workload) ?? {
      status: 'True',
      reason: 'RolledOut',
      says: 'is rolled out',
    }
  );
}
