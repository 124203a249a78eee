import { InputError } from '@backstage/errors';
import {
  Artifact,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/engine';

/** What a custom source returns is not known before it has found something. */
const KIND_BY_SOURCE = { image: 'image', chart: 'chart', git: 'commit' };

/**
 * The steps expect an artifact from each subscription. This compares numbers,
 * because a caller may name a mirror of an image or a chart.
 *
 * @throws InputError
 */
export function assertComplete(
  { name, subscriptions }: Origin,
  artifacts: Artifact[],
): void {
  for (const [source, kind] of Object.entries(KIND_BY_SOURCE)) {
    const needed = subscriptions
      .filter(({ uses }) => uses === source)
      .map(({ config }) => String(config.repository ?? config.url));
    // An image's labels add its source commit, which is not that of another repository.
    const given = artifacts.filter(
      it =>
        it.kind === kind &&
        (it.kind !== 'commit' ||
          needed.map(repositoryKey).includes(repositoryKey(it.repository))),
    ).length;
    if (given < needed.length) {
      throw new InputError(
        `artifacts: origin ${name} subscribes to ${formatList(needed)}, but the version has ${given} of ${needed.length} ${kind} artifacts. Name one for each subscription, even if it has not changed.`,
      );
    }
  }
}
