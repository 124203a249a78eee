import {
  Artifact,
  artifactVersion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  readVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TrackedArtifact } from '../../database/Store';
import { identity } from '../../engine/tracking';

const MAX_NAMED = 5;

/**
 * Returns timeline notes for a source that has dropped artifacts or gone back to
 * an older one, but does not report withdrawals. No version is withdrawn on that
 * basis, because the listing may be partial, incremental or unordered.
 *
 * @param tracked - before the poll
 * @param previous - the last listing that had artifacts, oldest first
 */
export function listingNotes(
  tracked: TrackedArtifact[],
  previous: Artifact[],
  listed: Artifact[],
): string[] {
  const [before, after] = [previous.at(-1), listed.at(-1)];
  if (!before || !after) {
    return [];
  }
  const removed = removedBetween(previous, listed).map(artifactVersion);
  const names = [
    ...removed.slice(0, MAX_NAMED),
    ...(removed.length > MAX_NAMED
      ? [`${removed.length - MAX_NAMED} more`]
      : []),
  ];
  const [from, to] = [before, after].map(artifactVersion);
  return [
    ...(removed.length > 0
      ? [`The source no longer lists ${formatList(names)}.`]
      : []),
    ...(hasGoneBack(tracked, before, after)
      ? [`The source went back from ${from} to ${to}.`]
      : []),
  ].map(
    change =>
      `${change} It does not report withdrawals, so existing versions stay available. Reject those that must not be promoted.`,
  );
}

function hasGoneBack(
  tracked: TrackedArtifact[],
  before: Artifact,
  after: Artifact,
): boolean {
  const [from, to] = [before, after].map(item =>
    tracked.findIndex(({ artifact }) => identity(artifact) === identity(item)),
  );
  if (to >= 0) {
    return to < from;
  }
  const [higher, lower] = [before, after].map(item =>
    item.order ? undefined : readVersion(artifactVersion(item)),
  );
  return !!higher && lower?.line === higher.line && lower.key < higher.key;
}

/** Returns what the previous listing had between two that are now adjacent. */
function removedBetween(previous: Artifact[], listed: Artifact[]): Artifact[] {
  const positions = new Map(previous.map((item, at) => [identity(item), at]));
  const order = listed.map(item => positions.get(identity(item)));
  const gaps = new Set<number>();
  for (const [index, to = 0] of order.entries()) {
    for (let at = (order[index - 1] ?? to) + 1; at < to; at++) {
      gaps.add(at);
    }
  }
  const stillListed = new Set(order);
  return previous.filter((_, at) => gaps.has(at) && !stillListed.has(at));
}
