import { formatList } from '../../lib/sentences';
import { FreightWithStatus } from '../../model';
import { declaredOrigin, imagesIn, requireFreight } from '../../versions';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

/** The number of earlier versions that must have had one tag for both images. */
const COMPARED_VERSIONS = 3;

/**
 * Describes the images of discovered freight that have different tags, although
 * the earlier versions had one. CI pushes them one after the other, so a poll can
 * find half of a release.
 */
export function describeSplitImages(
  index: SnapshotIndex,
  freight: FreightWithStatus,
): string | undefined {
  const origin = index.snapshot.pipeline.origins.find(
    ({ name }) => name === declaredOrigin(freight),
  );
  if (!origin || origin.criteria !== undefined || !isTentative(freight)) {
    return undefined;
  }
  const images = imagesIn([freight]);
  const split = images
    .flatMap((a, n) => images.slice(n + 1).map(b => [a, b]))
    .filter(([a, b]) => a.tag !== b.tag)
    .find(pair =>
      hadOneTag(
        index,
        freight,
        pair.map(it => it.name),
      ),
    );
  return (
    split &&
    `It has ${formatList(split.map(({ name, tag }) => `${name} ${tag}`))}, but earlier versions had one tag for both.`
  );
}

/** Whether nobody chose this combination, by creating or promoting it. */
function isTentative({ createdBy, status }: FreightWithStatus): boolean {
  return (
    createdBy.startsWith('origin:') &&
    Object.keys({ ...status.currentlyIn, ...status.verifiedIn }).length === 0
  );
}

/**
 * Whether the named images shared one tag in the preceding versions. Earlier half releases, in
 * which only one image had been pushed, are skipped and do not disprove the pattern. A version
 * is such a half if nobody chose it, or if the next version has one of its tags on both images.
 */
function hadOneTag(
  index: SnapshotIndex,
  freight: FreightWithStatus,
  names: string[],
): boolean {
  const all = index.loaded(freight.origin);
  const tagsAt = (n: number) =>
    new Set(
      names.map(name => imagesIn([all[n]]).find(it => it.name === name)?.tag),
    );
  const sharedTagAt = (n: number) =>
    tagsAt(n).size === 1 ? [...tagsAt(n)][0] : undefined;
  let matches = 0;
  for (let n = all.indexOf(freight) + 1; n < all.length; n++) {
    requireFreight(index.snapshot, { recent: n + 1 });
    const next = sharedTagAt(n - 1);
    const isHalf = isTentative(all[n]) || (next && tagsAt(n).has(next));
    if (sharedTagAt(n) !== undefined) {
      if (++matches === COMPARED_VERSIONS) {
        return true;
      }
    } else if (!isHalf) {
      return false;
    }
  }
  if (
    index.snapshot.gaps?.newestOmitted.some(it => it.origin === freight.origin)
  ) {
    requireFreight(index.snapshot, { recent: Infinity });
  }
  return matches > 0;
}
