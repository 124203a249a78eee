import { PodGroup, SeenWorkload } from './pods';

/*
 * Flagger serves from a copy of a Deployment or a DaemonSet, which its Canary owns. It runs
 * the original only during an analysis. It then copies the template if that has passed,
 * and removes the original's pods in either case.
 */

/** @returns undefined for a kind that Flagger does not copy */
export function namePrimary({ kind, name }: { kind: string; name: string }) {
  return kind === 'Deployment' || kind === 'DaemonSet'
    ? `${name}-primary`
    : undefined;
}

/**
 * Describes an original by what its primary serves.
 *
 * @param ready - the primary's ready pods, which a rolled-out workload does not list
 */
export function withPrimary(
  original: SeenWorkload,
  primary: SeenWorkload,
  ready: number,
): SeenWorkload {
  const { state, replicas, pods, cannotCreatePods, ...own } = original;
  if (primary.images.join() === own.images.join()) {
    return { ...own, ...primary, name: own.name };
  }
  const serving: PodGroup[] = primary.pods ?? [
    { images: primary.images, ready, total: ready },
  ];
  return {
    ...own,
    state: state === 'failed' ? state : 'progressing',
    retainsPods: 'flagger',
    replicas: primary.replicas ?? ready,
    pods: [
      ...(pods ?? []).filter(it => !it.isOld),
      ...serving.map(it => ({ ...it, isOld: true })),
    ],
  };
}
