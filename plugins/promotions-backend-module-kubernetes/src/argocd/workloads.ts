import {
  baseName,
  splitImage,
  Workload,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ArgoCdFacts,
  isLongRunning,
  listVersionedWorkloads,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { digest } from '../gitops/healthCheck';
import { hasFlagger } from '../workloads/kinds';
import { SeenWorkload } from '../workloads/pods';
import { sortImages } from '../workloads/images';
import { Application, ResourceRef } from './application';

/** A workload as its Application lists it. */
export interface ListedWorkload extends Pick<Workload, 'kind' | 'name'> {
  ref: ResourceRef;
  /** Empty if the last sync did not apply it. */
  syncedImages: string[];
  outOfSync?: Workload['outOfSync'];
}

/** The workloads that an Application lists, with the key that decides when to read them again. */
export interface WorkloadList {
  /** The long-running ones that exist, or else the scheduled ones. */
  items: ListedWorkload[];
  /** Changes if their templates or pods may have changed, but not with a periodic comparison. */
  key: string;
  /** The images of all pods, including finished and terminating ones. */
  podImages?: string[];
  health?: string;
  /** Set if the Application itself shows that all are rolled out as they were synced. */
  isRolledOut?: boolean;
  /** The name or the server of the cluster that has them. */
  destination: string;
  controllerNamespace?: string;
  hasFlagger?: boolean;
}

/** Their finished pods keep an image in the Application's list. */
const BATCH_KINDS = /Job$|Workflow$|^Pod$/;

/** @param isBehind - whether git has a commit that was not synced */
export function listWorkloads(
  { spec, status }: Application,
  facts: ArgoCdFacts,
  isBehind: boolean,
): WorkloadList | undefined {
  const { results, resources, health, images, finishedAt, phase } = facts;
  const versioned = listVersionedWorkloads(facts);
  const items = (status?.resources ?? [])
    .filter(it => !it.hook && it.health?.status !== 'Missing')
    .filter(it => versioned.some(other => isSameResource(it, other)))
    .map(({ group, version, kind = '', namespace, name = '', ...it }) => ({
      kind,
      name,
      ref: { group, version, kind, namespace, name },
      syncedImages: findSyncedImages(facts, { kind, name }),
      ...(it.status === 'OutOfSync' && {
        outOfSync: isBehind ? ('behind' as const) : ('changed' as const),
      }),
    }));
  if (items.length === 0) {
    return undefined;
  }
  const inGit = items.some(it => it.outOfSync) && facts.comparedRevisions;
  const isRolledOut =
    health === 'Healthy' &&
    !hasFlagger(status?.resources ?? []) &&
    ![...(resources ?? []), ...(results ?? [])].some(it =>
      BATCH_KINDS.test(it.kind ?? ''),
    ) &&
    items.every(
      ({ kind, outOfSync, syncedImages }) =>
        !outOfSync &&
        !(mayRetainPods(kind) && hasOtherTag(syncedImages, images ?? [])) &&
        syncedImages.length > 0 &&
        syncedImages.every(it => images?.includes(it)),
    );
  const key = [items, inGit, finishedAt, phase, health, facts.healthSince];
  return {
    items,
    key: digest(JSON.stringify([...key, images])),
    podImages: images ?? undefined,
    health: health ?? undefined,
    ...(isRolledOut && { isRolledOut }),
    destination: spec?.destination?.name || spec?.destination?.server || '',
    controllerNamespace: status?.controllerNamespace,
    ...(hasFlagger(status?.resources ?? []) && { hasFlagger: true }),
  };
}

function findSyncedImages(
  { results, dryRun }: ArgoCdFacts,
  workload: ResourceRef,
): string[] {
  const result = results?.find(
    it => !dryRun && isSameResource(it, workload) && it.status === 'Synced',
  );
  return sortImages(result?.images ?? []);
}

/**
 * Describes the workloads without access to their pods. The only state that the
 * Application shows is `idle`: it is healthy, and lists no pod with a synced image.
 */
export function inferWorkloads(list: WorkloadList): SeenWorkload[] {
  const { items, health, podImages } = list;
  return items
    .filter(it => isLongRunning(it.kind) && it.syncedImages.length > 0)
    .map(({ kind, name, syncedImages: images, outOfSync }) => {
      const lacksPods =
        health === 'Healthy' &&
        podImages !== undefined &&
        images.some(
          it => !podImages.some(pod => mayBeItsPod(it, pod, outOfSync)),
        );
      // Argo CD calls it healthy although OnDelete or Flagger has kept the previous pods.
      const retainsPods =
        lacksPods &&
        (list.hasFlagger || mayRetainPods(kind)) &&
        hasOtherTag(images, podImages);
      return {
        kind,
        name,
        images,
        ...(retainsPods
          ? { retainsPods: 'unknown' as const }
          : lacksPods && { state: 'idle' as const }),
        ...(outOfSync && { outOfSync }),
      };
    });
}

function mayRetainPods(kind: string): boolean {
  return kind === 'StatefulSet' || kind === 'DaemonSet';
}

/** Whether a pod has another version of one of the images. */
function hasOtherTag(synced: string[], podImages: string[]): boolean {
  return podImages.some(
    pod =>
      synced.some(it => mayBeItsPod(it, pod, 'changed')) &&
      !synced.some(it => mayBeItsPod(it, pod, undefined)),
  );
}

/**
 * A mirror can prefix the name of a pod's image, a webhook can replace its tag with a
 * digest, and a workload that differs from git may have been given another tag.
 */
function mayBeItsPod(
  synced: string,
  listed: string,
  outOfSync: Workload['outOfSync'],
): boolean {
  const [own, pod] = [synced, listed].map(splitImage);
  return (
    (own.digest !== undefined && own.digest === pod.digest) ||
    (pod.repository.endsWith(baseName(own.repository)) &&
      (outOfSync !== undefined || !own.tag || !pod.tag || own.tag === pod.tag))
  );
}

export function isSameResource(
  a: { kind?: string | null; name?: string | null },
  b: { kind?: string | null; name?: string | null },
) {
  return a.kind === b.kind && a.name === b.name;
}
