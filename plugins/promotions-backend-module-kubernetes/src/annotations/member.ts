import { splitImage } from '@promotions/backstage-plugin-promotions-common/engine';
import { ApplicationSummary } from '../argocdApi/inventory';

/**
 * An Application that an entity selects. It has no tags, so that a release changes
 * neither the generated document nor its stored state.
 */
export interface Member extends Omit<ApplicationSummary, 'images'> {
  instance: string;
  cluster: string;
  /** The sorted repositories of its images. Absent while they are unknown. */
  repositories?: string[];
  /** Whether all its images have the same tag, and so count as one version. */
  hasOneTag?: boolean;
  /** Absent if it is in no stage. */
  stage?: string;
}

export function toMember(
  { name: instance, cluster }: { name: string; cluster: string },
  { images, ...application }: ApplicationSummary,
): Member {
  const parts = images?.map(splitImage);
  return {
    ...application,
    instance,
    cluster,
    ...(parts && {
      repositories: [...new Set(parts.map(it => it.repository))].sort(),
      hasOneTag: new Set(parts.map(it => it.tag ?? it.digest)).size === 1,
    }),
  };
}

export function keyOf({ name, instance, namespace }: Member): string {
  return `${name} ${instance} ${namespace}`;
}
