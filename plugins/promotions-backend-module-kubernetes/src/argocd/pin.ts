import { isSameRepository } from '@promotions/backstage-plugin-promotions-common/internal';
import { findMissing, hasOtherRoute, isPinned } from '../gitops/promoted';
import { Application, sourcesOf } from './application';
import { SyncContext } from './context';

const SHORT_HASH_LENGTH = 7;

/** A version constraint follows new tags. */
const RANGE = /[*<>=^~]|\.x/;

/**
 * Returns a message if the Application is pinned to a revision that lacks the pushed commit.
 * Returns nothing if its sources name the promoted version: the push may have edited the
 * Application itself, which takes effect when its parent Application is synced.
 */
export async function describePin(
  { metadata, spec }: Application,
  context: SyncContext,
): Promise<string | undefined> {
  const { config, left = [], commitsIn } = context;
  const sources = sourcesOf(spec);
  if (
    config.revision !== undefined ||
    config.sources ||
    !sources.every(({ targetRevision: ref }) => isPinned({ ref })) ||
    versionNames(context).some(name => JSON.stringify(sources).includes(name))
  ) {
    return undefined;
  }
  for (const { repoURL, targetRevision: pin = '' } of sources) {
    const { repository, branch, revision } =
      left.findLast(
        it => it.branch && isSameRepository(it.repository ?? '', repoURL),
      ) ?? {};
    if (
      repository &&
      revision &&
      branch !== pin.replace(/^refs\/heads\//, '') &&
      !RANGE.test(pin) &&
      !hasOtherRoute(context, repository) &&
      (await findMissing(
        [{ sources: [{ index: 0, repository }], revisions: [revision] }],
        [pin],
        commitsIn,
      ))
    ) {
      return `${metadata.name} is pinned to ${pin}, so Argo CD cannot sync the promoted commit ${revision}. Set its targetRevision to ${branch}.`;
    }
  }
  return undefined;
}

/** Lists the texts by which a field can name the promoted version. */
export function versionNames({
  freight = [],
  left = [],
}: Partial<Pick<SyncContext, 'freight' | 'left'>>): string[] {
  return [
    ...left.map(({ revision }) => revision),
    ...freight
      .flatMap(({ artifacts }) => artifacts)
      .flatMap(artifact => [
        'version' in artifact && artifact.version,
        'tag' in artifact && artifact.tag,
        'digest' in artifact && artifact.digest,
        'commit' in artifact && artifact.commit?.slice(0, SHORT_HASH_LENGTH),
      ]),
  ].flatMap(name => (name ? name.replace(/^v(?=\d)/, '') : []));
}
