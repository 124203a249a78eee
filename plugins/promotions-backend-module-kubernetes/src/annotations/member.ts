import { splitImage } from '@promotions/backstage-plugin-promotions-common/internal';
import { ApplicationSummary } from '../argocdApi/inventory';
import { WorkloadKind } from '../workloads/kinds';

/**
 * An Application, or the workloads of one namespace, that an entity selects. It has no
 * tags, so that a release changes neither the generated document nor its stored state.
 */
export interface Member extends Omit<ApplicationSummary, 'images'> {
  instance: string;
  cluster: string;
  /** Set for workloads. Their `instance` is their cluster, and their `name` their namespace. */
  selector?: string;
  kinds?: WorkloadKind[];
  /** When its workloads were found to be deleted. It then stays only while its stage has no other member. */
  missingSince?: string;
  /** The sorted repositories of its images. Absent while they are unknown. */
  repositories?: string[];
  /**
   * The repositories of its init containers' images. One of them provides the version
   * only if it matches the `promotions/image` annotation or the component's name.
   */
  initRepositories?: string[];
  /** Whether all its images have the same tag, and so count as one version. */
  hasOneTag?: boolean;
  /** Absent if it is in no stage. */
  stage?: string;
}

export function toMember(
  { name: instance, cluster }: { name: string; cluster: string },
  { images, ...application }: ApplicationSummary,
): Member {
  return {
    ...application,
    instance,
    cluster,
    ...(images && describeImages(images)),
  };
}

export function describeImages(
  images: string[],
): Pick<Member, 'repositories' | 'hasOneTag'> {
  const parts = images.map(splitImage);
  return {
    repositories: [...new Set(parts.map(it => it.repository))].sort(),
    hasOneTag: new Set(parts.map(it => it.tag ?? it.digest)).size === 1,
  };
}

export function keyOf({ name, instance, namespace }: Member): string {
  return `${name} ${instance} ${namespace}`;
}
