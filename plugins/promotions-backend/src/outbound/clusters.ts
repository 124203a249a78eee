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
        'must be a Kubernetes name (lowercase letters, digits, dots and dashes), optionally with the wildcards * and ?',
      ),
  )
  .min(1)
  .max(200);

/** Schema of the cluster resources that an environment owns. */
export const ownedCluster = z.strictObject({
  cluster: z.string().min(1).max(255),
  namespaces: patterns.optional(),
  names: patterns.optional(),
});

/**
 * Requires `namespaces`, so that `kube-system` is never granted by omission.
 */
export const grantedCluster = ownedCluster.extend({ namespaces: patterns });

/**
 * Whether the resource overlaps the part, which is enough for ownership. Names
 * that a selector matches are checked once they are known.
 */
export function touchesCluster(
  part: ClusterPart,
  place: ClusterPlace,
): boolean {
  return overlaps(part, place, place.selector === undefined);
}

/** Whether the part contains the whole resource, as a grant requires. */
export function coversCluster(part: ClusterPart, place: ClusterPlace): boolean {
  return overlaps(part, place, place.selector !== undefined);
}

/**
 * @param unnamed - the result if the part has `names` and the resource has no
 * name
 */
function overlaps(part: ClusterPart, place: ClusterPlace, unnamed: boolean) {
  const matchesAny = (all: string[] | undefined, name: string) =>
    all?.some(pattern => matchesGlob(pattern, name)) ?? true;
  return (
    matchesGlob(part.cluster, place.cluster) &&
    matchesAny(part.namespaces, place.namespace) &&
    (place.name === undefined
      ? unnamed || part.names === undefined
      : matchesAny(part.names, place.name))
  );
}

/** Describes a resource for messages, without the leading "the". */
export function describeClusterResource({
  cluster,
  namespace,
  name,
}: ClusterPlace): string {
  const object = name === undefined ? '' : `object ${name} in the `;
  return `${object}namespace ${namespace} of the cluster ${cluster}`;
}
