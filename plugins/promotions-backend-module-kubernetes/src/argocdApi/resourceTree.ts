import { ResourceRef } from '../argocd/application';
import { isSameResource } from '../argocd/workloads';
import { LivePod, RESTARTING } from '../workloads/pods';

/** An object in an Application's resource tree. */
export interface TreeNode extends ResourceRef {
  uid?: string;
  parentRefs?: ResourceRef[];
  /** Only pods have them. */
  images?: string[];
  health?: { status?: string };
  info?: Array<{ name?: string; value?: string }>;
}

/** The `Status Reason` of a pod that no longer counts. */
const ENDED = /^(Terminating|Succeeded|Failed|Evicted|Shutdown|Terminated)$/;

export function findResource<T extends ResourceRef>(
  all: T[],
  ref: ResourceRef,
) {
  return all.find(
    it => isSameResource(it, ref) && it.namespace === ref.namespace,
  );
}

function listChildren(
  tree: TreeNode[],
  parent: ResourceRef,
  kind: string,
): TreeNode[] {
  return tree.filter(
    it =>
      it.kind === kind &&
      it.namespace === parent.namespace &&
      it.parentRefs?.some(ref => isSameResource(ref, parent)),
  );
}

/** Lists the ReplicaSets of a workload, newest first. An undo renumbers the one that it reuses. */
export function listReplicaSets(tree: TreeNode[], workload: ResourceRef) {
  const revisionOf = (node: TreeNode) =>
    Number(readInfo(node, 'Revision')?.replace('Rev:', '') ?? 0);
  return listChildren(tree, workload, 'ReplicaSet').sort(
    (a, b) => revisionOf(b) - revisionOf(a),
  );
}

/** Lists the pods of an owner, except terminating and finished ones. */
export function listPods(tree: TreeNode[], owner: ResourceRef): LivePod[] {
  // The tree does not give a pod's phase. Since Argo CD 3.2, it gives resource requests
  // for every pod that has not finished, so a pod without them has finished.
  const hasRequests = (node: TreeNode) => readInfo(node, 'cpu') !== undefined;
  const listsRequests = tree.some(hasRequests);
  return listChildren(tree, owner, 'Pod')
    .filter(pod => {
      const reason = readInfo(pod, 'Status Reason') ?? '';
      const hasSucceeded =
        reason === 'Completed' && pod.health?.status === 'Healthy';
      return (
        !ENDED.test(reason) &&
        !hasSucceeded &&
        (!listsRequests || hasRequests(pod))
      );
    })
    .map(toLivePod);
}

function toLivePod(pod: TreeNode): LivePod {
  const reason = readInfo(pod, 'Status Reason') ?? '';
  return {
    images: pod.images ?? [],
    isReady: pod.health?.status === 'Healthy',
    ...(pod.health?.status === 'Degraded' && {
      reason: reason === 'Running' || !reason ? RESTARTING : reason,
    }),
  };
}

function readInfo({ info = [] }: TreeNode, name: string) {
  return info.find(it => it.name === name)?.value;
}
