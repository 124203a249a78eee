import { CommitArtifact } from '@promotions/backstage-plugin-promotions-common';
import {
  rankOf,
  groupLeftOut,
  readVersion,
  unusedTags,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Discovery } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { skippedNotes, SkippedRevision } from '../filters/selectCommits';
import { selectTags } from '../filters/selectTags';
import { Access } from '../git/environment';
import { listCommits } from './commits';
import {
  artifactBase,
  GitContext,
  knownCommits,
  skippedNote,
  readCursor,
  TagFilter,
} from './config';
import { toLeftOut } from './leftOut';
import { RepositoryCache } from './RepositoryCache';
import {
  listTags,
  VersionTag,
  versionTags,
  explainNoMatchingTag,
} from './tags';
import { withdrawnTags } from './withdrawals';

/** Length of the hash prefix stored to detect a moved tag. */
const SHORT_HASH_LENGTH = 12;
const MAX_FILTERED_TAGS = 200;

// State of the last poll. Valid only for the same configuration.
const cursorSchema = z.object({
  watched: z.string(),
  /** The highest version. Only in a stored cursor without `tags`. */
  version: z.string().optional(),
  /** Every matching tag, with its abbreviated commit hash. */
  tags: z.record(z.string(), z.string()).optional(),
  /** Tags that were examined once and skipped, such as by `paths`. */
  filtered: z
    .array(z.object({ name: z.string(), reason: z.string() }))
    .optional(),
  newest: z.custom<CommitArtifact>().optional(),
});

type Cursor = z.infer<typeof cursorSchema>;

/**
 * Discovers the tags added or moved since the last poll, or only the highest on
 * the first poll.
 */
export async function watchTags(
  cache: RepositoryCache,
  access: Access,
  context: GitContext,
  filter: TagFilter,
): Promise<Discovery> {
  const { url, limit, paths } = context.config;
  const { pattern, constraint, ...rule } = filter;
  const watched = JSON.stringify([
    url,
    pattern,
    constraint,
    ...paths,
    ...Object.entries(rule).sort(),
  ]);
  const before = readCursor(cursorSchema, context.cursor, watched);
  const { all, matching } = await listTags(access, pattern, context.signal);
  const { tags, leftOut } = versionTags(matching, filter);
  const seen = Object.fromEntries(
    tags.map(({ tag, commit }) => [tag, commit.slice(0, SHORT_HASH_LENGTH)]),
  );
  const candidates = before ? tags.filter(isNewTo(before)) : tags;
  const select = (from: VersionTag[], count: number) =>
    selectTags(cache, access, context, {
      all: tags,
      candidates: from,
      limit: count,
    });
  const found = await select(
    candidates,
    before || context.backfill ? limit : 1,
  );
  const isUnchanged = ({ name }: SkippedRevision) =>
    Object.hasOwn(seen, name) && seen[name] === before?.tags?.[name];
  const filtered = [
    ...(before?.filtered?.filter(isUnchanged) ?? []),
    ...[...found.skipped].reverse(),
  ].slice(-MAX_FILTERED_TAGS);
  const isOpen = (tag: string) => !filtered.some(({ name }) => name === tag);
  // The highest tag that remains takes the place of one that is gone.
  const { selected: successor } = await select(
    before?.newest && !stays(before.newest, seen)
      ? tags.filter(({ tag }) => isOpen(tag))
      : [],
    1,
  );
  const artifacts = await readArtifacts(cache, access, context, [
    ...new Set([...found.selected, ...successor]),
  ]);
  const newest = newestOf(artifacts, before?.newest, seen);
  const unused = unusedTags(
    tags.map(({ tag }) => tag),
    [
      ...knownCommits(context).map(({ artifact }) => artifact),
      ...artifacts,
    ].map(({ tag = '' }) => tag),
  ).filter(isOpen);
  const skipped = before ? found.unread : 0;
  return {
    // The last artifact must be the repository's newest.
    artifacts:
      newest && artifacts.length > 0 && artifacts.at(-1) !== newest
        ? [...artifacts, newest]
        : artifacts,
    cursor: { watched, tags: seen, filtered, ...(newest && { newest }) },
    ...(tags.length === 0 && {
      message: explainNoMatchingTag(all, matching, filter, leftOut),
    }),
    notes: [
      ...movedNotes(before, found.selected),
      ...skippedNotes('tag', found.skipped),
      ...(skipped > 0 ? [skippedNote(limit, skipped, 'lower tag')] : []),
    ],
    excluded: groupLeftOut([
      ...filtered.map(toLeftOut),
      ...leftOut,
      ...[...all.keys()]
        .filter(name => !matching.has(name))
        .map(name => ({
          name,
          reason: `Not matched by the pattern \`${pattern}\`.`,
        })),
      ...unused.map(name => ({
        name,
        reason: `Created before the first poll, or beyond the limit of ${limit} per poll.`,
      })),
    ]),
    ...withdrawnTags(context, all),
  };
}

function isNewTo({ tags, version }: Cursor): (tag: VersionTag) => boolean {
  if (tags) {
    return ({ tag, commit }) =>
      !Object.hasOwn(tags, tag) ||
      tags[tag] !== commit.slice(0, SHORT_HASH_LENGTH);
  }
  const highest = readVersion(version ?? '')?.key ?? '';
  return tag => tag.key > highest;
}

/** Reads the commit metadata of the tags, newest last. */
async function readArtifacts(
  cache: RepositoryCache,
  access: Access,
  { config, signal }: GitContext,
  tags: VersionTag[],
): Promise<CommitArtifact[]> {
  if (tags.length === 0) {
    return [];
  }
  const refs = tags.map(({ tag }) => `refs/tags/${tag}`);
  return cache.fetchAll(
    access,
    { refs, detail: 'commits', signal },
    async (directory, hashes) => {
      const artifacts: CommitArtifact[] = [];
      for (const [index, { tag, order }] of tags.entries()) {
        const [commit] = await listCommits(
          { directory, signal },
          { head: hashes[index], paths: [], limit: 1 },
        );
        artifacts.push({
          ...artifactBase(config),
          tag,
          ...commit,
          ...(order && { order }),
        });
      }
      return artifacts.sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
    },
  );
}

/** Uses the same order as freight. */
function orderOf(artifact: CommitArtifact): string {
  const { createdAt = '' } = artifact;
  return `${rankOf(artifact)?.key ?? ''} ${createdAt}`;
}

/**
 * Picks the newest of the new artifacts and the previous newest, if its tag is
 * unchanged.
 */
function newestOf(
  artifacts: CommitArtifact[],
  before: CommitArtifact | undefined,
  seen: Record<string, string>,
): CommitArtifact | undefined {
  const last = artifacts.at(-1);
  return before &&
    stays(before, seen) &&
    (!last || orderOf(before) > orderOf(last))
    ? before
    : last;
}

function stays(
  { tag = '', commit }: CommitArtifact,
  seen: Record<string, string>,
): boolean {
  return Object.hasOwn(seen, tag) && commit.startsWith(seen[tag]);
}

function movedNotes(
  before: Cursor | undefined,
  selected: VersionTag[],
): string[] {
  return selected.flatMap(({ tag, commit }) =>
    before?.tags && Object.hasOwn(before.tags, tag)
      ? [
          `Tag ${tag} moved from commit ${before.tags[tag]} to ${commit.slice(
            0,
            SHORT_HASH_LENGTH,
          )}.`,
        ]
      : [],
  );
}
