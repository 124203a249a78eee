import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  LeftOut,
  RankedTag,
  rankTags,
  readVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { Access } from '../git/environment';
import { listingSignal, listRemote } from '../git/remote';
import { TagFilter } from './config';

export interface VersionTag extends RankedTag {
  /** Commit hash. */
  commit: string;
}

/** Lists all tags of a repository, and those that match a pattern. */
export async function listTags(
  access: Access,
  pattern: string,
  signal: AbortSignal,
) {
  const list = async (names: string) =>
    commitsOfTags(
      await listRemote(
        access,
        [`refs/tags/${names}`, `refs/tags/${names}^{}`],
        {
          cwd: temporaryDirectory(),
          signal: listingSignal(signal),
        },
      ),
    );
  const all = await list('*');
  // Only git understands character classes, which take a second request.
  const matching = /[[\\]/.test(pattern)
    ? await list(pattern)
    : new Map([...all].filter(([tag]) => matchesGlob(pattern, tag)));
  return { all, matching };
}

/**
 * Maps tag names to commit hashes.
 *
 * @param refs - `refs/tags/…` to hash; for an annotated tag, `refs/tags/…^{}`
 * is the commit
 */
function commitsOfTags(refs: Map<string, string>): Map<string, string> {
  return new Map(
    [...refs]
      .filter(([ref]) => !ref.endsWith('^{}'))
      .map(([ref, hash]) => [
        ref.slice('refs/tags/'.length),
        refs.get(`${ref}^{}`) ?? hash,
      ]),
  );
}

/**
 * Returns the tags that satisfy the filter, lowest first, and why the others do
 * not. Skips floating tags, such as a `v1` that points at the same commit as
 * `v1.4.2`.
 *
 * @param matching - the tags that match the pattern
 */
export function versionTags(
  matching: Map<string, string>,
  { select = 'semver', ignore = [], ...rule }: TagFilter,
): { tags: VersionTag[]; leftOut: LeftOut[] } {
  const longer = shortNames(matching);
  const { ranked, leftOut } = rankTags([...matching.keys()], {
    ...rule,
    select,
  });
  const tags: VersionTag[] = [];
  for (const item of ranked) {
    const commit = matching.get(item.tag) ?? '';
    if (ignore.some(pattern => matchesGlob(pattern, item.tag))) {
      leftOut.push({ name: item.tag, reason: 'Matched by `ignore`.' });
    } else if (!item.order && longer.has(`${item.tag} ${commit}`)) {
      leftOut.push({
        name: item.tag,
        reason: 'An alias of a longer version tag on the same commit.',
      });
    } else {
      tags.push({ ...item, commit });
    }
  }
  return { tags, leftOut };
}

/** Returns the shorter prefixes of each tag, paired with its commit. */
function shortNames(commits: Map<string, string>): Set<string> {
  const names = new Set<string>();
  for (const [tag, commit] of commits) {
    const parts = tag.split('.');
    for (let count = 1; count < parts.length; count++) {
      names.add(`${parts.slice(0, count).join('.')} ${commit}`);
    }
  }
  return names;
}

/**
 * Explains why no tag qualifies.
 *
 * @param all - all tags of the repository
 * @param matching - the tags that match the pattern
 */
export function explainNoMatchingTag(
  all: Map<string, string>,
  matching: Map<string, string>,
  { pattern, constraint, regex, ignore, select = 'semver' }: TagFilter,
  leftOut: LeftOut[],
): string {
  if (all.size === 0) {
    return 'The repository has no tags yet.';
  }
  const last = leftOut.at(-1);
  if (last && (regex !== undefined || ignore?.length || select !== 'semver')) {
    return `${describeTagCount(
      matching.size,
    )}, but none qualifies. For example, ${last.name}: ${last.reason}`;
  }
  const names = [...(matching.size > 0 ? matching : all).keys()];
  const versions = rankTags(names, {
    select: 'semver',
    constraint: '>=0.0.0-0',
  }).ranked;
  const highest = versions.at(-1);
  const example = highest
    ? `The highest is ${highest.tag}.`
    : `One of them is ${names[names.length - 1]}.`;
  if (matching.size === 0) {
    return `${describeTagCount(
      all.size,
    )}, but none matches the pattern \`${pattern}\`. ${example}`;
  }
  if (!highest) {
    return `${describeTagCount(
      names.length,
    )}, but none is a version. ${example}`;
  }
  const onlyPrereleases = versions.every(
    ({ tag }) => readVersion(tag)?.isPrerelease,
  );
  const hint = onlyPrereleases
    ? ' Pre-releases are included only if the constraint names one, as in `>=1.0.0-0`.'
    : '';
  return `${describeTagCount(
    names.length,
  )}, but none satisfies \`${constraint}\`. ${example}${hint}`;
}

function describeTagCount(count: number): string {
  return count === 1 ? 'Found 1 tag' : `Found ${count} tags`;
}
