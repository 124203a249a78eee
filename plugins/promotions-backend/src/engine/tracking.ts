import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { MAX_TRACKED_ARTIFACTS } from '@promotions/backstage-plugin-promotions-common/internal';
import { Discovery } from '@promotions/backstage-plugin-promotions-node';
import { freightId } from '../planner/versions/freightId';
import { SubscriptionState, TrackedArtifact } from '../database/Store';

type Listing = Pick<Discovery, 'artifacts' | 'withdrawn' | 'restored'>;

const identities = new WeakMap<Artifact, string>();

/** Identifies the version of an artifact, ignoring its metadata. */
export function identity(artifact: Artifact): string {
  const id = identities.get(artifact) ?? freightId('', [artifact]);
  identities.set(artifact, id);
  return id;
}

/** Applies a poll to the tracked artifacts. */
export function track(
  before: TrackedArtifact[],
  { artifacts, withdrawn: gone = [], restored = [] }: Listing,
): TrackedArtifact[] {
  const offered = new Set([...artifacts, ...restored].map(identity));
  const causes = new Map(
    gone.map(({ artifact, reason, missing }) => [
      identity(artifact),
      { withdrawn: reason, ...(missing && { missing }) },
    ]),
  );
  return withNew(before, artifacts)
    .slice(-MAX_TRACKED_ARTIFACTS)
    .map(item => {
      const { artifact } = item;
      const id = identity(artifact);
      return offered.has(id) && !causes.has(id)
        ? { artifact }
        : { ...causes.get(id), ...item };
    });
}

/** Inserts each new artifact before the known one that follows it, or last. */
function withNew(
  before: TrackedArtifact[],
  artifacts: Artifact[],
): TrackedArtifact[] {
  const known = new Set(before.map(({ artifact }) => identity(artifact)));
  const preceding = new Map<string, TrackedArtifact[]>();
  let pending: TrackedArtifact[] = [];
  for (const [id, artifact] of new Map(artifacts.map(a => [identity(a), a]))) {
    if (known.has(id)) {
      preceding.set(id, pending);
      pending = [];
    } else {
      pending.push({ artifact });
    }
  }
  return [
    ...before.flatMap(item => [
      ...(preceding.get(identity(item.artifact)) ?? []),
      item,
    ]),
    ...pending,
  ];
}

/**
 * Returns the artifact that the subscription currently offers as its newest.
 *
 * @param last - the last artifact that the source returned
 */
export function newestOffered(
  tracked: TrackedArtifact[],
  last: Artifact | undefined,
): Artifact | undefined {
  const entry = tracked.find(
    ({ artifact }) => last && identity(artifact) === identity(last),
  );
  return entry?.withdrawn === undefined
    ? last
    : offeredLike(tracked, entry.artifact)[0];
}

/** Returns the offered versions of an artifact, newest first. */
export function offeredLike(
  tracked: TrackedArtifact[],
  like: Artifact,
): Artifact[] {
  return tracked
    .filter(item => item.withdrawn === undefined)
    .map(({ artifact }) => artifact)
    .filter(artifact => isSameLine(artifact, like))
    .reverse();
}

/**
 * Whether two artifacts are versions of the same thing. False for an artifact that an
 * earlier configuration of the subscription found, for example in another repository.
 */
export function isSameLine(a: Artifact, b: Artifact): boolean {
  const repository = (item: Artifact) =>
    item.kind === 'generic' ? undefined : item.repository;
  return (
    a.kind === b.kind && a.name === b.name && repository(a) === repository(b)
  );
}

/** Oldest first. */
export function lastListing({ artifacts }: SubscriptionState): Artifact[] {
  return Array.isArray(artifacts) ? [...artifacts].reverse() : [];
}
