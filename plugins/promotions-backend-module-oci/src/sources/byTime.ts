import { Build } from '../registry/Builds';
import { Selection } from './config';
import {
  skipReasonOf,
  seenHashes,
  SelectionInput,
  shortHash,
  Selected,
  BuildIndex,
  TaggedBuild,
} from './BuildIndex';

const MAX_TAGS_PER_POLL = 200;
const CONCURRENCY = 4;
const MAX_UNFINISHED = 50;
/** How long after its build an image may still gain other platforms. */
const UNFINISHED_MS = 6 * 60 * 60_000;

const MAX_SKIPPED = 200;

const WHY_UNORDERED = {
  undated:
    'The image has no build time, or a placeholder such as 1970, so `select: newest-build` cannot order it. Set the label org.opencontainers.image.created, or change `select`.',
  earlier:
    'Its image was built before the newest one, as after a revert with a build cache, and `select: newest-build` never goes back. Rebuild the image, or create the version and promote it manually.',
};

/**
 * Selects by build time, which only the image metadata contains. Each tag is
 * read once, over several polls if necessary. Nothing is selected until all
 * tags are read.
 */
export async function selectByTime(
  buildIndex: BuildIndex,
  tags: string[],
  selection: Selection,
  input: SelectionInput,
): Promise<Selected> {
  const { newest, moved, waiting = [], unfinished: before = [] } = input;
  const hashes = seenHashes(input.seen);
  const skipped = new Map(input.skipped?.map(item => [item.name, item]));
  const notes = new Map<string, string>();
  const unread = tags.filter(
    tag =>
      tag === newest?.tag ||
      before.includes(tag) ||
      moved.includes(tag) ||
      !hashes.has(shortHash(tag)),
  );
  const found = waiting.filter(({ tag }) => tags.includes(tag));
  const unfinished = new Set(before.filter(tag => tags.includes(tag)));
  let message: string | undefined;
  let done = 0;

  async function read(tag: string) {
    const build = await buildIndex.build(tag, newest);
    const skipReason = skipReasonOf(build, selection);
    const unordered = whyUnordered(build, newest);
    const kind = skipReason ? 'unusable' : unordered;
    const reason = skipReason
      ? `The tag ${skipReason}`
      : unordered && WHY_UNORDERED[unordered];
    const stored = skipped.get(tag);
    const isKnown = stored && (stored.kind ?? kind) === kind;
    skipped.delete(tag);
    if (reason) {
      skipped.set(tag, { name: tag, reason, kind });
    } else if (build) {
      found.push({ ...build, tag });
    }
    if (reason && !skipReason && newest && !isKnown) {
      notes.set(tag, `Skipped tag ${tag}. ${reason}`);
    }
    if (
      skipReason &&
      (!build || Date.now() - Date.parse(build.createdAt ?? '') < UNFINISHED_MS)
    ) {
      unfinished.add(tag);
      message = `Tag ${tag} ${skipReason}`;
    } else {
      unfinished.delete(tag);
    }
    hashes.add(shortHash(tag));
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
      .filter(item => hashes.has(item))
      .join(''),
    // Drop the oldest unfinished tags to make room for new ones.
    unfinished: [...unfinished].slice(-MAX_UNFINISHED),
    skipped: [...skipped.values()]
      .filter(({ name }) => tags.includes(name))
      .slice(-MAX_SKIPPED),
  };
  const newer = newerThan(newest, found);
  const builds = newer.slice(newest ? -selection.limit : -input.firstLimit);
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
  // Take the last note in tag order, because concurrent reads finish in any order.
  let undated = unread.flatMap(tag => notes.get(tag) ?? []).at(-1);
  if (
    builds.length === 0 &&
    progress.skipped.some(({ kind }) => kind !== 'unusable')
  ) {
    undated ??= input.undated;
  }
  return {
    builds,
    ...progress,
    undated,
    message: message ?? undated,
    isCut: newest && newer.length > builds.length,
  };
}

function whyUnordered(
  build?: Build,
  newest?: Build,
): keyof typeof WHY_UNORDERED | undefined {
  if (!build?.createdAt) {
    return 'undated';
  }
  return build.digest !== newest?.digest &&
    build.createdAt < (newest?.createdAt ?? '')
    ? 'earlier'
    : undefined;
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
