import { InputError } from '@backstage/errors';
import {
  Artifact,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** The artifact kind of each built-in source. Custom sources declare none, so they are not checked. */
const KIND_BY_SOURCE = { image: 'image', chart: 'chart', git: 'commit' };

/**
 * Refuses a version that has only some of the artifacts that its origin subscribes to,
 * because the steps expect all. A version with none of them is accepted: it has other
 * artifacts instead, such as the image that was built from a subscribed repository.
 *
 * @throws InputError
 */
export function assertComplete(
  { name, subscriptions }: Origin,
  artifacts: Artifact[],
): void {
  const kinds = Object.entries(KIND_BY_SOURCE).map(([source, kind]) => {
    const needed = subscriptions
      .filter(({ uses }) => uses === source)
      .map(({ config }) => String(config.repository ?? config.url));
    return { kind, needed, given: countArtifacts(artifacts, kind, needed) };
  });
  const short = kinds.find(({ needed, given }) => given < needed.length);
  if (
    short &&
    kinds.some(({ needed, given }) => needed.length > 0 && given > 0)
  ) {
    const { kind, needed, given } = short;
    throw new InputError(
      `artifacts: origin ${name} subscribes to ${formatList(needed)}, but the version has ${given} of ${needed.length} ${kind} artifacts. Name one for each subscription, even if it has not changed.`,
    );
  }
}

/**
 * Counts the artifacts of a kind. An image or a chart counts from any repository,
 * because it may come from a mirror. A commit counts only from a subscribed
 * repository, because an image's labels also add the commit that it was built from.
 */
function countArtifacts(
  artifacts: Artifact[],
  kind: string,
  repositories: string[],
): number {
  const keys = repositories.map(repositoryKey);
  return artifacts.filter(
    it =>
      it.kind === kind &&
      (it.kind !== 'commit' || keys.includes(repositoryKey(it.repository))),
  ).length;
}
