import {
  ClusterPart,
  ClusterPlace,
  matchesGlob,
} from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';

const patterns = z
  .array(
    z
      .string()
      .regex(
        /^[a-z0-9.*?-]{1,253}$/,
        'must be a name in Kubernetes, of lower-case letters, digits, dots and dashes, with the wildcards * and ?',
      ),
  )
  .min(1)
  .max(200);

/** As an environment owns it. */
export const ownedCluster = z.strictObject({
  cluster: z.string().min(1).max(255),
  namespaces: patterns.optional(),
  names: patterns.optional(),
});

/** Nobody grants `kube-system` by leaving something out. */
export const grantedCluster = ownedCluster.extend({ namespaces: patterns });

/**
 * Whether anything of the place lies in the part: enough to be owned. The names
 * that a selector matches are checked when they are known.
 */
export function touchesCluster(
  part: ClusterPart,
  place: ClusterPlace,
): boolean {
  return overlaps(part, place, place.selector === undefined);
}

/** Whether all of the place lies in the part: needed to be granted. */
export function coversCluster(part: ClusterPart, place: ClusterPlace): boolean {
  return overlaps(part, place, place.selector !== undefined);
}

/** @param unnamed - the result if the part has `names` and the place has none */
function overlaps(part: ClusterPart, place: ClusterPlace, unnamed: boolean) {
  const among = (all: string[] | undefined, name: string) =>
    all?.some(pattern => matchesGlob(pattern, name)) ?? true;
  return (
    matchesGlob(part.cluster, place.cluster) &&
    among(part.namespaces, place.namespace) &&
    (place.name === undefined
      ? unnamed || part.names === undefined
      : among(part.names, place.name))
  );
}

/** To follow "the". */
export function shownPlace({ cluster, namespace, name }: ClusterPlace): string {
  const object = name === undefined ? '' : `object ${name} in the `;
  return `${object}namespace ${namespace} of the cluster ${cluster}`;
}
