import { Kind, KubeCondition, KubeObject, PODS } from '../cluster';
import { listImages, PodSpecOwner } from './images';
import {
  groupByImages,
  groupByReplicaSet,
  LivePod,
  markTraffic,
  PodGroup,
  RESTARTING,
} from './pods';
import { WorkloadState } from './state';

export const REPLICA_SETS: Kind = {
  apiVersion: 'apps/v1',
  plural: 'replicasets',
};

/** The reasons of a waiting container that are no normal part of its start. */
const FAILING = /^Err|(Error|BackOff)$|^InvalidImageName$/;

interface ContainerStatus {
  ready?: boolean;
  state?: ContainerState;
  lastState?: ContainerState;
}

interface ContainerState {
  waiting?: { reason?: string };
  terminated?: { reason?: string; exitCode?: number };
}

/** A pod or a ReplicaSet. */
export interface Dependent extends KubeObject {
  spec?: PodSpecOwner;
  status?: {
    phase?: string;
    conditions?: KubeCondition[];
    containerStatuses?: ContainerStatus[];
    initContainerStatuses?: ContainerStatus[];
  };
}

/**
 * Counts the pods of a workload by template. It follows their owners, because the
 * pods of a Helm hook or another Job often have the same labels.
 *
 * @param list - returns the objects that match the workload's selector
 */
export async function readPods(
  { kind, uid, images, progress }: WorkloadState,
  list: (kind: Kind) => Promise<Dependent[]>,
): Promise<PodGroup[]> {
  const hasSets = kind === 'Deployment' || kind === 'Rollout';
  const [pods, sets] = await Promise.all([
    list(PODS),
    hasSets ? list(REPLICA_SETS) : [],
  ]);
  const listLive = (owner?: string) =>
    selectOwned(pods, owner)
      .filter(isLive)
      .map(it => toLivePod(it, images));
  if (!hasSets) {
    return groupByImages(listLive(uid), images);
  }
  const groups = groupByReplicaSet(
    selectOwned(sets, uid)
      .sort((a, b) => readRevision(b) - readRevision(a))
      .map(it => ({
        images: listImages(it.spec, images),
        pods: listLive(it.metadata.uid),
      })),
    images,
  );
  return markTraffic(groups, progress?.traffic ?? {});
}

function selectOwned(all: Dependent[], owner: string | undefined) {
  return all.filter(({ metadata }) =>
    metadata.ownerReferences?.some(({ uid }) => uid === owner),
  );
}

/** An undo renumbers the ReplicaSet that it reuses, so its age says nothing. */
function readRevision({ metadata: { annotations = {} } }: Dependent): number {
  return Number(
    annotations['deployment.kubernetes.io/revision'] ??
      annotations['rollout.argoproj.io/revision'] ??
      0,
  );
}

function isLive({ metadata, status }: Dependent): boolean {
  return (
    !metadata.deletionTimestamp &&
    !['Succeeded', 'Failed'].includes(status?.phase ?? '')
  );
}

function toLivePod(
  { spec, status = {} }: Dependent,
  template: string[],
): LivePod {
  const { containerStatuses = [], initContainerStatuses = [] } = status;
  const isReady = (status.conditions ?? []).some(
    it => it.type === 'Ready' && it.status === 'True',
  );
  const reason = [...initContainerStatuses, ...containerStatuses]
    .filter(it => !it.ready && !isReady)
    .map(findReason)
    .find(it => it && /^\w+$/.test(it));
  return { images: listImages(spec, template), isReady, reason };
}

function findReason({ state = {}, lastState }: ContainerStatus) {
  const { waiting, terminated } = state;
  if (FAILING.test(waiting?.reason ?? '')) {
    return waiting?.reason;
  }
  if (terminated) {
    return terminated.exitCode ? terminated.reason : undefined;
  }
  return lastState?.terminated ? RESTARTING : undefined;
}
