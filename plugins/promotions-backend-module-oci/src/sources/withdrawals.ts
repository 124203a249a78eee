import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import {
  Discovery,
  KnownArtifact,
} from '@promotions/backstage-plugin-promotions-node';
import { BuildIndex } from './BuildIndex';
import { Selection } from './config';

/** A full check covers the digests of the newest tags, and of others in rotation. */
const NEWEST_CHECKED = 5;
const OTHERS_CHECKED = 5;
/** Maximum number of deleted, and of reappeared, tags to confirm per poll. */
const MAX_CONFIRMED = 20;

export interface Withdrawals extends Required<
  Pick<Discovery, 'withdrawn' | 'restored'>
> {
  /** Tags that point at an image that the subscription has not returned. */
  moved: string[];
  /** Where the next poll continues the rotation. */
  rotation: number;
  /** For charts, the first digest of each known version. */
  firstDigests: Record<string, string>;
}

export function tagOf(artifact: Artifact): string {
  return (
    (artifact.kind === 'image' ? artifact.tag : undefined) ??
    (artifact.kind === 'chart' ? artifact.version : '')
  );
}

export function digestOf(artifact: Artifact): string | undefined {
  return artifact.kind === 'image' ? artifact.digest : undefined;
}

/**
 * Compares the known builds with the repository. A listing can be incomplete,
 * so a tag counts as deleted only if a request for it fails too.
 *
 * @param known - of this repository, oldest first
 * @param listed - all tags of the repository
 * @param isFull - checks whether other tags than `newest` have moved
 */
export async function findWithdrawals(
  buildIndex: BuildIndex,
  selection: Selection,
  {
    known,
    listed,
    rotation,
    isFull,
    newest,
    firstDigests,
  }: {
    known: KnownArtifact[];
    listed: string[];
    rotation: number;
    isFull: boolean;
    newest?: string;
    firstDigests: Record<string, string>;
  },
): Promise<Withdrawals> {
  const byTag = new Map<string, KnownArtifact[]>();
  for (const item of [...known].reverse()) {
    const tag = tagOf(item.artifact);
    byTag.set(tag, [item, ...(byTag.get(tag) ?? [])]);
  }
  const isListed = new Set(listed);
  const tagsWhere = (inList: boolean, offered: boolean) =>
    [...byTag]
      .filter(
        ([tag, items]) =>
          isListed.has(tag) === inList &&
          items.some(({ withdrawn }) => !withdrawn) === offered,
      )
      .map(([tag]) => tag);
  const present = tagsWhere(true, true);
  const others = present.slice(NEWEST_CHECKED);
  const start = rotation < others.length ? rotation : 0;
  const next = others.length > OTHERS_CHECKED ? start + OTHERS_CHECKED : 0;
  const result: Withdrawals = {
    withdrawn: [],
    restored: [],
    moved: [],
    rotation: isFull ? next : start,
    firstDigests: Object.fromEntries(
      Object.entries(firstDigests).filter(([tag]) => byTag.has(tag)),
    ),
  };
  const checked = isFull
    ? [
        ...present.slice(0, NEWEST_CHECKED),
        ...others.slice(start, start + OTHERS_CHECKED),
      ]
    : present.filter(tag => tag === newest);
  for (const tag of [
    ...tagsWhere(false, true).slice(0, MAX_CONFIRMED),
    ...tagsWhere(true, false).slice(0, MAX_CONFIRMED),
    ...checked,
  ]) {
    const items = byTag.get(tag) ?? [];
    // A failure proves nothing, and must not hide new versions.
    const digest = await buildIndex.digest(tag).catch(() => null);
    if (digest === null) {
      break;
    } else if (digest !== undefined && selection.kind === 'chart') {
      compareChart(result, { tag, digest, items });
    } else if (digest !== undefined) {
      compareDigests(result, selection, { tag, digest, items });
    } else if (!isListed.has(tag)) {
      // The earlier images of a followed tag were superseded, not deleted.
      withdraw(result, selection.tag ? items.slice(-1) : items, {
        reason:
          selection.kind === 'chart'
            ? `Chart version ${tag} was removed from the repository.`
            : `Tag ${tag} was deleted from the registry.`,
        missing: true,
      });
    }
  }
  return result;
}

/** A chart is deployed by its version alone, so other content under that number cannot become another version. */
function compareChart(
  result: Withdrawals,
  {
    tag,
    digest,
    items,
  }: { tag: string; digest: string; items: KnownArtifact[] },
): void {
  const first = (result.firstDigests[tag] ||= digest);
  if (digest && digest !== first) {
    const reason = `Chart ${tag} was published again with other content. Publish changes under a new version.`;
    // Withdraw it even if it is already withdrawn, because each poll returns
    // the newest chart again.
    result.withdrawn.push(
      ...items.map(({ artifact }) => ({ artifact, reason })),
    );
  } else {
    result.restored.push(
      ...items.filter(it => it.withdrawn).map(it => it.artifact),
    );
  }
}

function compareDigests(
  result: Withdrawals,
  { select }: Selection,
  {
    tag,
    digest,
    items,
  }: { tag: string; digest: string; items: KnownArtifact[] },
): void {
  const current = items.find(({ artifact }) => digestOf(artifact) === digest);
  if (!current) {
    result.moved.push(tag);
  } else if (current.withdrawn) {
    result.restored.push(current.artifact);
  }
  if (select !== 'digest' && select !== 'newest-build') {
    const replaced = items.filter(item => item !== current);
    const reason = `Tag ${tag} now points at another image.`;
    withdraw(result, replaced, { reason });
  } else if (current) {
    // These strategies expect tags to move. Withdraw the later images only if
    // the tag has moved back to an earlier one.
    const later = items.slice(items.indexOf(current) + 1);
    const reason = `Tag ${tag} points at an earlier image again.`;
    withdraw(result, later, { reason });
  }
}

function withdraw(
  result: Withdrawals,
  items: KnownArtifact[],
  cause: { reason: string; missing?: boolean },
) {
  result.withdrawn.push(
    ...items
      .filter(({ withdrawn }) => !withdrawn)
      .map(({ artifact }) => ({ artifact, ...cause })),
  );
}
