import { DesiredState, Freight, OneVersion } from '../model';
import {
  compareReference,
  imagesIn,
  ReferenceMatch,
  selectsVersion,
  splitImage,
  versionScorer,
} from '../versions';

export type ImageComparer = (image: string) => ReferenceMatch;

interface KnownImages {
  freight: readonly Freight[];
  /** The stage's files can map an image to another name. */
  desired: Array<Pick<DesiredState, 'fields'>>;
}

/** Returns one function for each image of the freight. */
export function listImageComparers(
  { freight: all, desired }: KnownImages,
  freight: Freight,
  { mayBeDerived = true } = {},
): ImageComparer[] {
  const versions = all.filter(it => it.origin === freight.origin);
  const fields = desired
    .flatMap(state => state.fields)
    .filter(({ origin = freight.origin }) => origin === freight.origin);
  const artifacts = imagesIn([freight]);
  if (artifacts.length === 0) {
    // Freight without an image, such as a commit, is compared with image tags if the stage
    // writes its version to an `image` key.
    const isImage = fields.some(
      ({ origin, key = [] }) =>
        origin && key.some(name => /^images?$/i.test(name)),
    );
    const compare: ImageComparer = image => {
      const names = versionScorer(image.split('/').at(-1)!);
      const other = versions.some(names) ? 'other' : 'unrelated';
      return names(freight) ? 'same' : other;
    };
    return isImage ? [compare] : [];
  }
  const known = imagesIn(versions);
  return artifacts.map(artifact => {
    const names = fields
      .filter(
        ({ key }) =>
          artifacts.length === 1 ||
          key?.includes(`name=${artifact.repository}`),
      )
      .flatMap(({ image }) => image ?? []);
    return image =>
      compareReference(splitImage(image), artifact, {
        known,
        names,
        mayBeDerived,
      });
  });
}

/**
 * Names the version of an origin that a template or a pod has. Versions that
 * differ only in a chart or a commit have the same images, so the first of
 * `preferred` that fits wins. Without any image, that is the first of them.
 *
 * @param preferred - IDs of freight, the most likely first
 * @returns undefined if no image belongs to the origin
 */
export function identifyImages(
  known: KnownImages,
  origin: string,
  images: string[],
  preferred: Array<string | undefined>,
): OneVersion | undefined {
  const versions = known.freight.filter(it => it.origin === origin);
  const likely = preferred.flatMap(id => versions.filter(it => it.id === id));
  let other: string | undefined;
  for (const [n, freight] of [...new Set([...likely, ...versions])].entries()) {
    // If no image has the repository of a likely version, the images belong to another
    // component, so skip the remaining versions.
    if (n > likely.length && other === undefined) {
      break;
    }
    const comparers = listImageComparers(known, freight);
    if (comparers.length === 0 && likely.includes(freight)) {
      return { freight: freight.id };
    }
    // A name from the stage's files counts only if no image has the artifact's own name.
    // Otherwise, a promotion that wrote the tag of a sidecar would confirm itself.
    const direct = listImageComparers({ ...known, desired: [] }, freight);
    const used = comparers.flatMap((compare, at) =>
      [direct[at] ?? compare, compare]
        .map(it => images.map(it))
        .filter(matches => matches.some(it => it !== 'unrelated'))
        .slice(0, 1),
    );
    const differing = used.find(matches => !matches.some(selectsVersion));
    if (used.length > 0 && !differing) {
      return { freight: freight.id };
    }
    other ??= differing && images[differing.indexOf('other')];
  }
  if (other === undefined) {
    return undefined;
  }
  const { tag, digest } = splitImage(other);
  return { value: tag ?? digest };
}
