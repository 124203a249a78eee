import { LeftOut } from '@promotions/backstage-plugin-promotions-common/internal';
import { Selection } from './config';
import {
  BuildIndex,
  seenHashes,
  Selected,
  SelectionInput,
  shortHash,
  skipReasonOf,
  TaggedBuild,
} from './BuildIndex';

/**
 * Skipped tags are checked on every poll, because they may gain their platforms
 * later.
 */
const MAX_SKIPPED_TAGS = 50;
/**
 * Maximum number of tags that still count as seen although the registry no longer lists
 * them. A listing can be incomplete, and those tags must not look new when they return.
 */
const MAX_UNLISTED_TAGS = 1_000;

/**
 * Selects from the highest tag down to the previous highest, and then the lower
 * tags that are new, such as a fix for an older release line.
 *
 * @param tags - highest first
 */
export async function selectByName(
  buildIndex: BuildIndex,
  tags: string[],
  selection: Selection,
  { newest, seen, moved, firstLimit }: SelectionInput,
): Promise<Selected> {
  const skipped: LeftOut[] = [];
  let firstSkipped: string | undefined;
  async function read(names: string[], limit: number) {
    const builds: TaggedBuild[] = [];
    let count = 0;
    for (const tag of names) {
      if (builds.length >= limit || skipped.length === MAX_SKIPPED_TAGS) {
        break;
      }
      const build = await buildIndex.build(tag, newest);
      const reason = skipReasonOf(build, selection);
      if (reason) {
        skipped.push({ name: tag, reason: `The tag ${reason}` });
        firstSkipped ??= `Tag ${tag} ${reason}`;
      } else if (build) {
        builds.unshift({ ...build, tag });
      }
      count++;
    }
    return { builds, count };
  }

  const reached = newest ? tags.indexOf(newest.tag) : -1;
  const limit = reached < 0 ? firstLimit : selection.limit;
  const { builds, count } = await read(
    reached < 0 ? tags : tags.slice(0, reached + 1),
    limit,
  );
  const message = firstSkipped;
  const isCut = builds.length === limit && reached > limit + skipped.length;
  const hashes = seenHashes(seen);
  const listed = new Map(tags.map(tag => [shortHash(tag), tag]));
  const newLower = [...listed]
    .slice(count)
    .filter(
      ([item, tag]) =>
        moved.includes(tag) || (seen !== undefined && !hashes.has(item)),
    )
    .map(([, tag]) => tag);
  // The last artifact of a poll must be the newest build, so postpone the lower
  // tags if there is no such build to return.
  const lower = await read(
    newLower,
    builds.length === 0
      ? 0
      : selection.limit -
          builds.filter(({ tag }) => tag !== newest?.tag).length,
  );
  const unread = new Set([
    ...skipped.map(({ name }) => name),
    ...(builds.length === 0 ? newLower : []),
  ]);
  return {
    builds,
    lower: lower.builds,
    message,
    isCut: isCut || (builds.length > 0 && lower.count < newLower.length),
    skipped: skipped.reverse(),
    seen: [
      ...[...listed].flatMap(([item, tag]) => (unread.has(tag) ? [] : item)),
      ...[...hashes]
        .filter(item => !listed.has(item))
        .slice(0, MAX_UNLISTED_TAGS),
    ].join(''),
  };
}
