import {
  isInVersionRange,
  readVersion,
  Version,
} from '@promotions/backstage-plugin-promotions-common/engine';

export interface VersionTag {
  tag: string;
  version: Version;
  /** Commit hash. */
  commit: string;
}

/**
 * Maps tag names to commit hashes.
 *
 * @param refs - `refs/tags/…` to hash; for an annotated tag, `refs/tags/…^{}`
 * is the commit
 */
export function commitsOfTags(refs: Map<string, string>): Map<string, string> {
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
 * Returns the version tags that satisfy the constraint, lowest first. Skips
 * floating tags, such as a `v1` that points at the same commit as `v1.4.2`.
 */
export function versionTags(
  commits: Map<string, string>,
  constraint: string,
): VersionTag[] {
  const longer = shortNames(commits);
  return [...commits]
    .flatMap(([tag, commit]) => {
      const version = readVersion(tag);
      return version &&
        isInVersionRange(version, constraint) &&
        !longer.has(`${tag} ${commit}`)
        ? [{ tag, version, commit }]
        : [];
    })
    .sort(lowestFirst);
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

function lowestFirst(a: VersionTag, b: VersionTag): number {
  const [low, high] = [a, b].map(({ tag, version }) => `${version.key} ${tag}`);
  return low < high ? -1 : Number(low > high);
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
  { pattern, constraint }: { pattern: string; constraint: string },
): string {
  if (all.size === 0) {
    return 'The repository has no tags yet.';
  }
  const names = [...(matching.size > 0 ? matching : all).keys()];
  const versions = names
    .flatMap(tag => {
      const version = readVersion(tag);
      return version ? [{ tag, version, commit: '' }] : [];
    })
    .sort(lowestFirst);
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
  const onlyPrereleases = versions.every(({ version }) => version.isPrerelease);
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
