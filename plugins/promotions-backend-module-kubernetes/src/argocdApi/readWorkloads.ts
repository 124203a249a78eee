import { isLongRunning } from '@promotions/backstage-plugin-promotions-node/engine';
import { AppWorkload, ListedWorkload } from '../argocd/workloads';
import { ObjectName } from '../watch/ObjectIndex';
import { ArgoCdClient } from './ArgoCdClient';
import {
  countPods,
  findResource,
  groupByImages,
  listPods,
  listReplicaSets,
  PodGroup,
  TreeNode,
} from './resourceTree';
import { listImages, PodOwner, ReplicaSetImages } from './templates';

interface Source {
  client: ArgoCdClient;
  replicaSets: ReplicaSetImages;
  application: ObjectName;
}

/**
 * Reads the templates and the pods of an Application's workloads. It keeps only
 * images, counts and one-word reasons: messages and variables stay in the cluster.
 */
export async function readWorkloads(
  source: Source,
  listed: ListedWorkload[],
): Promise<AppWorkload[]> {
  const { client, application } = source;
  const kinds = [...new Set(listed.map(({ kind }) => kind))];
  const byKind = await Promise.all(
    kinds.map(kind => client.listManaged<PodOwner>(application, kind)),
  );
  const managed = byKind.flat();
  // Read after the templates, so that pods are never older than their template.
  const tree = kinds.some(isLongRunning)
    ? await client.getResourceTree(application)
    : [];
  const all: AppWorkload[] = [];
  for (const { kind, name, ref, outOfSync } of listed) {
    const { live, target } = findResource(managed, ref) ?? {};
    const node = findResource(tree, ref);
    if (live) {
      all.push({
        kind,
        name,
        images: listImages(live.spec),
        ...(outOfSync && { outOfSync }),
        ...(outOfSync && target && { imagesInGit: listImages(target.spec) }),
        ...(node && (await readPods(source, tree, node, live))),
      });
    }
  }
  return all;
}

async function readPods(
  source: Source,
  tree: TreeNode[],
  workload: TreeNode,
  { spec }: PodOwner,
): Promise<Partial<AppWorkload>> {
  // Its pods keep their template until a user deletes them.
  if (
    !isLongRunning(workload.kind) ||
    spec?.updateStrategy?.type === 'OnDelete'
  ) {
    return {};
  }
  const sets = listReplicaSets(tree, workload);
  const pods = [workload, ...sets].flatMap(it => listPods(tree, it));
  const health = workload.health?.status;
  // A Rollout that refers to a Deployment has no template of its own.
  const images =
    !spec?.template && sets[0]
      ? await readImages(source, sets[0])
      : listImages(spec);
  const replicas =
    workload.kind === 'DaemonSet' ? pods.length : spec?.replicas ?? 1;
  if (replicas === 0 && health !== 'Progressing') {
    return { images, state: 'idle' };
  }
  const isReady = (pod: TreeNode) => pod.health?.status === 'Healthy';
  if (health === 'Healthy' && pods.some(isReady)) {
    return { images, state: 'rolledOut' };
  }
  return {
    images,
    state: health === 'Degraded' ? 'failed' : 'progressing',
    replicas,
    pods:
      sets.length > 0
        ? await groupByReplicaSet(source, tree, sets, images)
        : groupByImages(pods, images),
  };
}

/** A pod's own images include injected sidecars, and names that a mirror has rewritten. */
async function groupByReplicaSet(
  source: Source,
  tree: TreeNode[],
  sets: TreeNode[],
  template: string[],
): Promise<PodGroup[]> {
  const groups: PodGroup[] = [];
  for (const set of sets) {
    const pods = listPods(tree, set);
    if (pods.length > 0) {
      const images = await readImages(source, set);
      // The ReplicaSet of a new template appears only after the template.
      const isOld = set !== sets[0] || images.join() !== template.join();
      groups.push({ ...countPods(images, pods), ...(isOld && { isOld }) });
    }
  }
  return groups;
}

function readImages(
  { client, replicaSets, application }: Source,
  set: TreeNode,
) {
  return replicaSets.read(client, application, set);
}
