import {
  baseName,
  describePods,
  findBlockingPods,
  splitImage,
  summarizeNewest,
  Workload,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { sortImages } from './images';

/** A workload before it is assigned to the object that deploys it. */
export type SeenWorkload = Omit<Workload, 'owner'>;

export type PodGroup = NonNullable<Workload['pods']>[number];

/** A pod that is neither terminating nor finished. */
export interface LivePod {
  images: string[];
  isReady: boolean;
  /** Kubernetes' one-word reason, if it fails to start or crashes. */
  reason?: string;
}

/** The reason of a pod that is running between two crashes. */
export const RESTARTING = 'Restarting';

const MAX_NAMED_WORKLOADS = 3;

/**
 * Groups pods by the images of their ReplicaSets. A pod's own images include
 * injected sidecars, and names that a mirror has rewritten.
 *
 * @param sets - newest first
 */
export function groupByReplicaSet(
  sets: Array<{ images: string[]; pods: LivePod[] }>,
  template: string[],
): PodGroup[] {
  return sets.flatMap(({ images, pods }, n) => {
    // Even the newest ReplicaSet is old if its images differ from the template, because
    // the controller creates the next one only after the template has changed.
    const isOld = n > 0 || images.join() !== template.join();
    return pods.length > 0
      ? { ...countPods(images, pods), ...(isOld && { isOld }) }
      : [];
  });
}

/** Groups pods by their own images, for an owner that keeps old pods under its new template. */
export function groupByImages(pods: LivePod[], template: string[]): PodGroup[] {
  const groups = new Map<string, LivePod[]>();
  for (const pod of pods) {
    const key = sortImages(pod.images).join(' ');
    groups.set(key, [...(groups.get(key) ?? []), pod]);
  }
  return [...groups]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([key, alike]) => countPods(key.split(' '), alike))
    .map(it => (isOlder(it.images, template) ? { ...it, isOld: true } : it));
}

/** Marks the pods of a Rollout that have no weight, such as those of a blue-green preview. */
export function markTraffic(
  groups: PodGroup[],
  { weight, stableWeight }: { weight?: number; stableWeight?: number },
): PodGroup[] {
  return groups.map(it =>
    (it.isOld ? stableWeight : weight) === 0
      ? { ...it, hasNoTraffic: true }
      : it,
  );
}

/** Returns one sentence for each workload whose pods fail, with their count and Kubernetes' reason. */
export function describeFailingPods(workloads: SeenWorkload[] = []): string[] {
  const newest = workloads
    .map(it => ({ ...summarizeNewest(it, it.pods ?? []), state: it.state }))
    .filter(({ reason, state }) => reason || state === 'failed')
    .map(it => `${describePods(it)}.`);
  const stuck = workloads.flatMap(it => {
    const { reason } = findBlockingPods(it) ?? {};
    return reason
      ? `StatefulSet ${it.name} waits for a failing pod of its previous version (${reason}). Delete that pod.`
      : [];
  });
  return [newest, stuck].flatMap(it => it.slice(0, MAX_NAMED_WORKLOADS));
}

function countPods(images: string[], pods: LivePod[]): PodGroup {
  const reasons = pods.flatMap(it => it.reason ?? []);
  // A pod in a crash loop changes its reason with each restart.
  const reason = reasons.find(it => it.endsWith('BackOff')) ?? reasons.at(0);
  return {
    images,
    ready: pods.filter(it => it.isReady).length,
    total: pods.length,
    ...(reason && { reason }),
  };
}

/**
 * Whether a pod runs another version of an image than the template has. Compares only the
 * last part of each name, because a mirror can change the rest. If a webhook has replaced
 * the tag with a digest, the version is unknown and does not count as older.
 */
function isOlder(images: string[], template: string[]): boolean {
  const all = images.map(splitImage);
  return template.map(splitImage).some(wanted => {
    const alike = all.filter(
      it => baseName(it.repository) === baseName(wanted.repository),
    );
    return (
      alike.length > 0 &&
      !alike.some(it =>
        wanted.digest
          ? it.digest === wanted.digest
          : it.tag === wanted.tag || (!it.tag && it.digest),
      )
    );
  });
}
