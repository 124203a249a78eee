import { isLongRunning } from '@promotions/backstage-plugin-promotions-node/engine';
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
): Promise<Partial<SeenWorkload>> {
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
    workload.kind === 'DaemonSet' ? pods.length : (spec?.replicas ?? 1);
  if (replicas === 0 && health !== 'Progressing') {
    return { images, state: 'idle' };
  }
  if (health === 'Healthy' && pods.some(it => it.isReady)) {
    return { images, state: 'rolledOut' };
  }
  return {
    images,
    state: health === 'Degraded' ? 'failed' : 'progressing',
    replicas,
    pods:
      sets.length > 0
        ? groupByReplicaSet(await readSets(source, tree, sets), images)
        : groupByImages(pods, images),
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
