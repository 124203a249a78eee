import { artifactVersion } from '@promotions/backstage-plugin-promotions-common';
import { commitOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { expectPushed, findMissing } from '../gitops/promoted';
import { Link } from './chain';
import { ReconcileContext } from './context';
import { artifactOf, FluxObject } from './objects';

/**
 * Takes the revision names of one artifact, and returns the promoted revision
 * that none of them contains.
 */
export type PromotedCheck = (
  ...revisions: Array<string | undefined>
) => Promise<string | undefined>;

/**
 * Returns undefined if the promotion expects no revision of this source.
 *
 * @param source - its URL if it is a git repository, and any revision of it
 */
function promotedCheck(
  context: ReconcileContext,
  source: { url?: string; revision?: string },
): PromotedCheck | undefined {
  const { config, left, commitsIn } = context;
  const { url: repository = '', revision } = source;
  const sources = [{ index: 0, repository, ref: refOf(revision) ?? revision }];
  const expectations = config.revision
    ? [{ sources, revisions: [config.revision] }]
    : expectPushed(sources, left, { delivery: context });
  if (config.revision === false || expectations.length === 0) {
    return undefined;
  }
  return async (first, ...others) => {
    let missing: string | undefined;
    for (const name of [first, ...others]) {
      missing = await findMissing(expectations, [name ?? ''], commitsIn);
      if (!missing) {
        break;
      }
    }
    return missing;
  };
}

/** The check for the artifact of a repository. */
export function sourceCheckOf(
  { kind, object }: Link,
  context: ReconcileContext,
): PromotedCheck | undefined {
  const { config } = context;
  const { revision, origin = '', originUrl } = artifactOf(object);
  // The `revision` of a HelmRelease is a version, not a commit of its source.
  if (config.kind === 'HelmRelease' && config.revision) {
    return undefined;
  }
  if (kind === 'GitRepository') {
    return promotedCheck(context, { url: object.spec?.url, revision });
  }
  const { digest, semver, tag = 'latest' } = object.spec?.ref ?? {};
  // Check only a reference that follows new artifacts. A push often edits the
  // pin itself, and a pinned artifact cannot contain that commit.
  const isMoving = semver ? /[*x^~<>]/.test(semver) : !isPinned(tag, context);
  return kind === 'OCIRepository' && !digest && isMoving && commitOf(origin)
    ? promotedCheck(context, {
        url: originUrl ?? pushedRepository(context, origin),
        revision: refOf(origin) && origin,
      })
    : undefined;
}

/** Whether a tag is a version, or contains a hash or a promoted version. */
function isPinned(tag: string, { freight }: ReconcileContext): boolean {
  // Compare whole words, so that `prod-eu1` does not contain the version `1`.
  const words = (text: string) => `-${text}-`.replace(/[._+-](v(?=\d))?/g, '-');
  return (
    /^v?\d+\.\d+\./.test(tag) ||
    /-g?[\da-f]{7,}-/.test(words(tag)) ||
    freight
      .flatMap(({ artifacts }) => artifacts)
      .some(item => words(tag).includes(words(artifactVersion(item))))
  );
}

/**
 * The check for the revision of the step's own object.
 *
 * @param sources - those that the stage may read
 */
export function objectCheckOf(
  object: FluxObject,
  sources: Link[],
  context: ReconcileContext,
): PromotedCheck | undefined {
  if (context.config.kind === 'HelmRelease') {
    return promotedCheck(context, {});
  }
  if (sources.some(({ kind }) => kind.endsWith('Repository'))) {
    return repositoryCheckOf(sources, context) ?? promotedCheck(context, {});
  }
  const { lastAppliedRevision: applied, lastAppliedOriginRevision } =
    object.status ?? {};
  const revision = applied?.startsWith('latest@sha256:')
    ? lastAppliedOriginRevision
    : applied;
  return promotedCheck(context, {
    url: commitOf(revision ?? '') && pushedRepository(context, revision),
    revision,
  });
}

/** The check for the first of the sources that should receive the promoted revision. */
export function repositoryCheckOf(
  sources: Link[],
  context: ReconcileContext,
): PromotedCheck | undefined {
  return sources.map(link => sourceCheckOf(link, context)).find(Boolean);
}

/** Extends a check to the commit from which the current artifact of a source was built. */
export function withOriginIn(
  source: Link | undefined,
  check: PromotedCheck,
): PromotedCheck {
  if (!source) {
    return check;
  }
  const { revision, origin } = artifactOf(source.object);
  return (...names) =>
    check(...names, ...(origin && names.includes(revision) ? [origin] : []));
}

/**
 * Fallback for an unknown URL: the repository in which a step pushed to a
 * branch of the same name.
 */
function pushedRepository(
  { left = [] }: ReconcileContext,
  revision: string | undefined,
): string | undefined {
  const branch = refOf(revision);
  return left.findLast(item => branch && item.branch === branch)?.repository;
}

function refOf(revision = ''): string | undefined {
  return /^(?:refs\/heads\/)?(.+)@/.exec(revision)?.[1];
}
