import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import {
  groupLeftOut,
  rankOf,
  selectRegistryTags,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Discovery,
  DiscoveryInput,
  KnownArtifact,
} from '@promotions/backstage-plugin-promotions-node';
import { selectByName } from './byName';
import { selectByTime } from './byTime';
import { explainNoCandidates } from './explainNoCandidates';
import { explainSelection, findUnusedTags } from './explainSelection';
import { isByTime, Selection } from './config';
import {
  Progress,
  BuildIndex,
  seenHashes,
  shortHash,
  TaggedBuild,
} from './BuildIndex';
import { digestOf, findWithdrawals, tagOf, Withdrawals } from './withdrawals';

type Cursor = Progress & {
  watched: string;
  rotation?: number;
  /** See `Withdrawals`. */
  firstDigests?: Record<string, string>;
  /** Time of the last routine poll with a full check, in milliseconds. */
  checkedAt?: number;
  /**
   * Short hashes of the tags that were known before `seen` was first stored.
   * They may have moved long ago, so moving does not make them new.
   */
  inherited?: string;
};

/** Between full checks, a routine poll reads only the listing and the newest tag. */
const FULL_CHECK_INTERVAL_MS = 30 * 60_000;

interface Subject {
  /** The artifact fields that all builds of the repository share. */
  base: { name: string; repository: string };
  artifactOf(build: TaggedBuild): Artifact;
}

interface Poll {
  buildIndex: BuildIndex;
  selection: Selection;
  input: DiscoveryInput;
  /** The cursor of the previous poll with the same selection. */
  before: Cursor;
  /** The artifacts that this subscription has returned, oldest first. */
  known: KnownArtifact[];
}

/** Polls an image or chart repository once. */
export async function discover(
  buildIndex: BuildIndex,
  selection: Selection,
  input: DiscoveryInput,
  { base, artifactOf }: Subject,
): Promise<Discovery> {
  const before = readCursor(input, selection);
  const known = findKnown(input, selection, base);
  const poll: Poll = { buildIndex, selection, input, before, known };
  const all = selection.tag ? [selection.tag] : await buildIndex.tags();
  const { checkedAt, ...checked } = await checkKnown(poll, all);
  const { withdrawn, restored, rotation } = checked;
  const { ranked, leftOut } = selectRegistryTags(all, selection);
  if (ranked.length === 0) {
    return {
      artifacts: [],
      cursor: { ...before, checkedAt },
      message: explainNoCandidates(all, selection, leftOut),
      excluded: groupLeftOut(leftOut),
      withdrawn,
      restored,
    };
  }

  const tags = ranked.map(({ tag }) => tag).reverse();
  const selected = await selectBuilds(poll, tags, checked);
  const toArtifact = (build: TaggedBuild): Artifact => {
    const { commit, createdAt } = build;
    const repository = selection.source ?? build.source;
    const order: Artifact['order'] = isByTime(selection)
      ? { by: 'time' }
      : ranked.find(({ tag }) => tag === build.tag)?.order;
    return {
      ...artifactOf(build),
      createdAt,
      ...(order && { order }),
      ...(repository && commit && { builtFrom: { repository, commit } }),
    };
  };
  const highest = selected.builds.map(toArtifact);
  const lower = selected.lower
    .map(toArtifact)
    .filter(artifact => ordersBelow(artifact, highest.at(-1), input));
  const artifacts = [...lower, ...highest];

  const { progress } = selected;
  const returned = [...known.map(({ artifact }) => artifact), ...artifacts];
  return {
    artifacts,
    cursor: {
      watched: before.watched,
      ...progress,
      rotation,
      ...(selection.kind === 'chart' && {
        firstDigests: {
          ...Object.fromEntries(
            [...selected.lower, ...selected.builds].map(it => [
              it.tag,
              it.digest,
            ]),
          ),
          ...checked.firstDigests,
        },
      }),
      checkedAt,
      inherited: selected.inherited,
      newest: selected.builds.at(-1) ?? selected.previous,
    } satisfies Cursor,
    ...explainSelection(selected, poll),
    excluded: groupLeftOut([
      ...(progress.skipped ?? []),
      ...leftOut,
      ...findUnusedTags(tags, returned, progress, selection),
    ]),
    withdrawn,
    restored,
  };
}

/** A changed selection starts again without a cursor. */
function readCursor(input: DiscoveryInput, selection: Selection): Cursor {
  const watched = JSON.stringify(selection, Object.keys(selection).sort());
  const stored = input.cursor as Cursor | undefined;
  return stored?.watched === watched ? stored : { watched };
}

function findKnown(
  { known = [] }: DiscoveryInput,
  selection: Selection,
  base: Subject['base'],
): KnownArtifact[] {
  return known.filter(
    ({ artifact }) =>
      artifact.kind !== 'generic' &&
      artifact.kind === selection.kind &&
      artifact.name === base.name &&
      artifact.repository === base.repository &&
      (!selection.tag || tagOf(artifact) === selection.tag),
  );
}

/** Finds the known builds that were deleted, moved or restored. */
async function checkKnown(poll: Poll, tags: string[]) {
  const { buildIndex, selection, input, before, known } = poll;
  const isFull =
    !input.routine ||
    Date.now() - (before.checkedAt ?? 0) >= FULL_CHECK_INTERVAL_MS;
  const checkedAt = isFull && input.routine ? Date.now() : before.checkedAt;
  // A subscription to a single tag lists the repository only if that tag is
  // missing, to tell a deleted tag from a blocked one.
  const isTagMissing =
    selection.tag &&
    known.length > 0 &&
    !(await buildIndex.digest(selection.tag));
  const withdrawals = await findWithdrawals(buildIndex, selection, {
    known,
    listed: isTagMissing ? await buildIndex.tags() : tags,
    rotation: before.rotation ?? 0,
    isFull,
    newest: before.newest?.tag,
    firstDigests: { ...before.firstDigests },
  });
  return { ...withdrawals, checkedAt };
}

/**
 * Selects the new builds, by name or by build time.
 *
 * @param tags - the candidates, highest first
 */
async function selectBuilds(
  { buildIndex, selection, input, before, known }: Poll,
  tags: string[],
  { withdrawn, moved }: Withdrawals,
) {
  const byTime = isByTime(selection);
  // If the newest build was withdrawn, read all tags again. The cursor stores
  // only that build, so the next newest is unknown.
  const restarts =
    byTime &&
    withdrawn.some(
      ({ artifact }) =>
        tagOf(artifact) === before.newest?.tag &&
        digestOf(artifact) === before.newest.digest,
    );
  const start: Progress = restarts ? {} : before;
  const inherited =
    before.seen === undefined && !byTime
      ? known.map(({ artifact }) => shortHash(tagOf(artifact))).join('')
      : before.inherited;
  const inheritedHashes = seenHashes(inherited);
  const select = byTime ? selectByTime : selectByName;
  const {
    builds,
    lower = [],
    message,
    isCut,
    ...progress
  } = await select(buildIndex, tags, selection, {
    ...start,
    moved: moved.filter(tag => !inheritedHashes.has(shortHash(tag))),
    firstLimit: input.backfill ? selection.limit : 1,
  });
  const previous = start.newest;
  const listed = previous && tags.includes(previous.tag) ? previous : undefined;
  return {
    builds: inOrder(builds, listed),
    lower,
    message,
    isCut,
    progress,
    previous,
    inherited,
  };
}

/**
 * Whether the pipeline will order a lower tag below the newest. Otherwise, time
 * would decide, and a policy would promote the lower tag.
 */
function ordersBelow(
  lower: Artifact,
  newest: Artifact | undefined,
  { known = [], order }: DiscoveryInput,
): boolean {
  if (!newest || order === 'BuildTime' || order === 'Arrival') {
    return false;
  }
  // Existing freight keeps the `order` that it was created with, if any.
  const stored = known.find(
    ({ artifact }) =>
      tagOf(artifact) === tagOf(newest) &&
      digestOf(artifact) === digestOf(newest),
  );
  const [low, high] = [lower, stored?.artifact ?? newest].map(rankOf);
  return !!low && low.sequence === high?.sequence && low.key < high.key;
}

/**
 * Clamps timestamps so that they never decrease. Freight is ordered by time,
 * and a higher tag must not sort as older.
 */
function inOrder(
  builds: TaggedBuild[],
  after: TaggedBuild | undefined,
): TaggedBuild[] {
  let notBefore = after?.createdAt ?? '';
  return builds.map(build => {
    if (!build.createdAt) {
      return build;
    }
    notBefore = build.createdAt > notBefore ? build.createdAt : notBefore;
    return { ...build, createdAt: notBefore };
  });
}
