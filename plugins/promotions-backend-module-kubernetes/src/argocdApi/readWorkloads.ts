import { isLongRunning } from '@promotions/backstage-plugin-promotions-node/internal';
import { ResourceRef } from '../argocd/application';
import { namePrimary, withPrimary } from '../workloads/flagger';
import { ListedWorkload } from '../argocd/workloads';
import { ObjectName } from '../watch/ObjectIndex';
import {
  groupByImages,
  groupByReplicaSet,
  SeenWorkload,
} from '../workloads/pods';
import { listImages } from '../workloads/images';
import { ArgoCdClient } from './ArgoCdClient';
import {
  findResource,
  listPods,
  listReplicaSets,
  TreeNode,
} from './resourceTree';
import { PodOwner, ReplicaSetImages } from './templates';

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
): Promise<SeenWorkload[]> {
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
  const all: SeenWorkload[] = [];
  for (const { kind, name, ref, outOfSync } of listed) {
    const { live, target } = findResource(managed, ref) ?? {};
    const node = findResource(tree, ref);
    if (live) {
      const seen = {
        kind,
        name,
        images: listImages(live.spec),
        ...(outOfSync && { outOfSync }),
        ...(outOfSync && target && { imagesInGit: listImages(target.spec) }),
        ...(node && (await readPods(source, tree, node, live))),
      };
      all.push(await addPrimary(source, tree, seen, ref));
    }
  }
  return all;
}

/** The tree has Flagger's copy of a workload as a child of the Canary. */
async function addPrimary(
  source: Source,
  tree: TreeNode[],
  original: SeenWorkload,
  ref: ResourceRef,
): Promise<SeenWorkload> {
  const node = findResource(tree, { ...ref, name: namePrimary(original) });
  if (!node?.parentRefs?.some(it => it.kind === 'Canary')) {
    return original;
  }
  const pods = listAllPods(tree, node);
  // A DaemonSet has no ReplicaSet that would have its template.
  const containers = original.images.map(image => ({ image }));
  const template =
    node.kind === 'DaemonSet' ? { spec: { containers } } : undefined;
  const primary = await readPods(source, tree, node, {
    spec: { replicas: pods.length, template },
  });
  return withPrimary(
    original,
    { kind: original.kind, name: original.name, images: [], ...primary },
    pods.filter(it => it.isReady).length,
  );
}

function listAllPods(tree: TreeNode[], workload: TreeNode) {
  return [workload, ...listReplicaSets(tree, workload)].flatMap(it =>
    listPods(tree, it),
  );
}

async function readPods(
  source: Source,
  tree: TreeNode[],
  workload: TreeNode,
  { spec }: PodOwner,
): Promise<Partial<SeenWorkload>> {
  if (!isLongRunning(workload.kind)) {
    return {};
  }
  const sets = listReplicaSets(tree, workload);
  const pods = listAllPods(tree, workload);
  const health = workload.health?.status;
  // A Rollout that refers to a Deployment has no template of its own.
  const images =
    !spec?.template && sets[0]
      ? await readImages(source, sets[0])
      : listImages(spec);
  const replicas =
    workload.kind === 'DaemonSet' ? pods.length : (spec?.replicas ?? 1);
  if (replicas === 0 && health !== 'Progressing') {
    return { images, state: 'idle' };
  }
  const byImages = sets.length > 0 ? undefined : groupByImages(pods, images);
  const hasOldPods = byImages?.some(it => it.isOld);
  if (health === 'Healthy' && pods.some(it => it.isReady) && !hasOldPods) {
    return { images, state: 'rolledOut' };
  }
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  const retainsPods =
    type === 'OnDelete' ? 'onDelete' : rollingUpdate?.partition && 'partition';
  return {
    images,
    state: health === 'Degraded' ? 'failed' : 'progressing',
    ...(hasOldPods && retainsPods && { retainsPods }),
    replicas,
    pods:
      byImages ?? groupByReplicaSet(await readSets(source, tree, sets), images),
  };
}

/** A ReplicaSet without pods costs no request. */
async function readSets(source: Source, tree: TreeNode[], sets: TreeNode[]) {
  const all = [];
  for (const set of sets) {
    const pods = listPods(tree, set);
    const images = pods.length > 0 ? await readImages(source, set) : [];
    all.push({ images, pods });
  }
  return all;
}

function readImages(
  { client, replicaSets, application }: Source,
  set: TreeNode,
) {
  return replicaSets.read(client, application, set);
}
