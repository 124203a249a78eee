import {
  baseName,
  splitImage,
  Workload,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ResourceRef } from '../argocd/application';
import { isSameResource, sortImages } from '../argocd/workloads';

/** An object in an Application's resource tree. */
export interface TreeNode extends ResourceRef {
  uid?: string;
  parentRefs?: ResourceRef[];
  /** Only pods have them. */
  images?: string[];
  health?: { status?: string };
  info?: Array<{ name?: string; value?: string }>;
}

export type PodGroup = NonNullable<Workload['pods']>[number];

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

export function listChildren(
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
export function listPods(tree: TreeNode[], owner: ResourceRef): TreeNode[] {
  // The tree has no phases. Since 3.2, it gives the requests of every pod that has not finished.
  const hasRequests = (node: TreeNode) => readInfo(node, 'cpu') !== undefined;
  const listsRequests = tree.some(hasRequests);
  return listChildren(tree, owner, 'Pod').filter(pod => {
    const reason = readInfo(pod, 'Status Reason') ?? '';
    const hasSucceeded =
      reason === 'Completed' && pod.health?.status === 'Healthy';
    return (
      !ENDED.test(reason) &&
      !hasSucceeded &&
      (!listsRequests || hasRequests(pod))
    );
  });
}

export function countPods(images: string[], pods: TreeNode[]): PodGroup {
  const failing = pods.filter(it => it.health?.status === 'Degraded');
  const reasons = failing.map(it => readInfo(it, 'Status Reason') ?? '');
  // Between two crashes, a pod is `Running` or has an `Error`.
  const reason =
    reasons.find(it => it.endsWith('BackOff')) ??
    reasons.map(it => (it === 'Running' || !it ? 'Restarting' : it)).at(0);
  return {
    images,
    ready: pods.filter(it => it.health?.status === 'Healthy').length,
    total: pods.length,
    ...(reason && { reason }),
  };
}

/** Groups pods by their own images, for an owner that keeps old pods under its new template. */
export function groupByImages(
  pods: TreeNode[],
  template: string[],
): PodGroup[] {
  const groups = new Map<string, TreeNode[]>();
  for (const pod of pods) {
    const key = sortImages(pod.images ?? []).join(' ');
    groups.set(key, [...(groups.get(key) ?? []), pod]);
  }
  return [...groups]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([key, alike]) => countPods(key.split(' '), alike))
    .map(it => (isOlder(it.images, template) ? { ...it, isOld: true } : it));
}

/** A mirror keeps the last part of a name, and the tag. */
function isOlder(images: string[], template: string[]): boolean {
  const all = images.map(splitImage);
  return template.map(splitImage).some(wanted => {
    const alike = all.filter(
      it => baseName(it.repository) === baseName(wanted.repository),
    );
    return (
      alike.length > 0 &&
      !alike.some(it =>
        wanted.digest ? it.digest === wanted.digest : it.tag === wanted.tag,
      )
    );
  });
}

function readInfo({ info = [] }: TreeNode, name: string) {
  return info.find(it => it.name === name)?.value;
}
