import { hash } from 'node:crypto';
import { Selection } from './config';
import {
  skipReasonOf,
  Progress,
  Selected,
  BuildIndex,
  TaggedBuild,
} from './BuildIndex';

const MAX_TAGS_PER_POLL = 200;
const CONCURRENCY = 4;
const MAX_UNFINISHED = 50;
/** How long after its build an image may still gain other platforms. */
const UNFINISHED_MS = 6 * 60 * 60_000;

const shortHash = (tag: string) => hash('sha256', tag, 'base64').slice(0, 8);

/**
 * Selects by build time, which only the image metadata contains. Each tag is
 * read once, over several polls if necessary. Nothing is selected until all
 * tags are read.
 */
export async function selectByTime(
  buildIndex: BuildIndex,
  tags: string[],
  selection: Selection,
  { newest, seen = '', waiting = [], unfinished: before = [] }: Progress,
): Promise<Selected> {
  const seenHashes = new Set(seen.match(/.{8}/g));
  const unread = tags.filter(
    tag =>
      tag === newest?.tag ||
      before.includes(tag) ||
      !seenHashes.has(shortHash(tag)),
  );
  const found = waiting.filter(({ tag }) => tags.includes(tag));
  const unfinished = new Set(before.filter(tag => tags.includes(tag)));
  let message: string | undefined;
  let done = 0;

  async function read(tag: string) {
    const build = await buildIndex.build(tag, newest);
    const skipReason = skipReasonOf(tag, build, selection);
    if (!skipReason && build?.createdAt) {
      found.push({ ...build, tag });
    }
    if (
      skipReason &&
      (!build || Date.now() - Date.parse(build.createdAt ?? '') < UNFINISHED_MS)
    ) {
      unfinished.add(tag);
      message = skipReason;
    } else {
      unfinished.delete(tag);
    }
    seenHashes.add(shortHash(tag));
    done++;
  }

  let failure: Error | undefined;
  while (!failure && done < Math.min(unread.length, MAX_TAGS_PER_POLL)) {
    const results = await Promise.allSettled(
      unread.slice(done, done + CONCURRENCY).map(read),
    );
    failure = results.find(result => result.status === 'rejected')?.reason;
  }
  // Save partial progress, because a rate limit may interrupt every poll.
  if (failure && done < CONCURRENCY) {
    throw failure;
  }
  const progress = {
    seen: tags
      .map(shortHash)
      .filter(item => seenHashes.has(item))
      .join(''),
    // Drop the oldest unfinished tags to make room for new ones.
    unfinished: [...unfinished].slice(-MAX_UNFINISHED),
  };
  const newer = newerThan(newest, found);
  const builds = newer.slice(newest ? -selection.limit : -1);
  if (done < unread.length) {
    return {
      builds: [],
      ...progress,
      waiting: builds,
      message: `Searching for the newest build: ${
        unread.length - done
      } tags left to read. ${failure?.message ?? 'Use `allow` to read fewer.'}`,
    };
  }
  if (!newest && builds.length === 0) {
    message ??=
      'No image has the required platforms and a build time. Set the label org.opencontainers.image.created, or change `select`.';
  }
  return {
    builds,
    ...progress,
    message,
    isCut: newest && newer.length > builds.length,
  };
}

/**
 * Oldest first. Of several tags for one image, prefers the longest, because a
 * tag like `main` will move.
 */
function newerThan(
  newest: TaggedBuild | undefined,
  found: TaggedBuild[],
): TaggedBuild[] {
  const key = ({ createdAt, tag }: TaggedBuild) =>
    `${createdAt} ${String(tag.length).padStart(3)} ${tag}`;
  const sorted = found
    .filter(
      ({ digest, createdAt = '' }) =>
        digest !== newest?.digest && createdAt >= (newest?.createdAt ?? ''),
    )
    .sort((a, b) => (key(a) < key(b) ? -1 : 1));
  return [...new Map(sorted.map(build => [build.digest, build])).values()];
}
