import {
  artifactVersion,
  Freight,
  ImageArtifact,
} from '@promotions/backstage-plugin-promotions-common';
import {
  compareReference,
  imagesIn,
  likenessOfValue,
  parseReference,
  selectsVersion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Mention, Role, without } from './mentions';

/** A tag in a base manifest, which an overlay replaces. */
const PLACEHOLDER = /(^|:)(\D+|v?0\.0\.0)$/;

export interface Versions {
  /** The promoted freight, and the stage's freight of its other origins. */
  approved: Freight[];
  /** The pipeline's freight that the values can name. */
  known: Freight[];
}

/** Whether a tag, digest or revision is that of the freight, or derived from it. */
export function isVersion(
  value: string,
  freight: Freight,
  known: Freight[] = [],
): boolean {
  const { tag, digest } = parseReference(value);
  const scope = { known: known.flatMap(asImages), mayBeDerived: true };
  return (
    (!digest && likenessOfValue(value)(freight) > 0) ||
    asImages(freight).some(
      image =>
        (!digest || image.digest || !isPinned(digest, known)) &&
        selectsVersion(compareReference({ tag, digest }, image, scope)),
    )
  );
}

function isPinned(digest: string, known: Freight[]): boolean {
  return imagesIn(known).some(image => image.digest === digest);
}

/** The version of any artifact can serve as a tag. */
function asImages({ artifacts }: Freight): ImageArtifact[] {
  return artifacts.map(it =>
    it.kind === 'image'
      ? it
      : {
          kind: 'image',
          name: it.name,
          repository: `${it.kind} ${it.name}`,
          tag: artifactVersion(it),
        },
  );
}

export function versionOf(value: string, known: Freight[]) {
  const candidates = known.filter(it => isVersion(value, it));
  return candidates.find(it => isVersion(value, it, candidates));
}

/**
 * Compares a mention with the approved artifacts that it names.
 *
 * @returns undefined if it names none, so that only its value can be compared
 */
function compareNamed(
  { value, names }: Mention,
  { approved, known }: Versions,
): 'same' | 'other' | undefined {
  const scope = { known: imagesIn(known), mayBeDerived: true };
  const reference = parseReference(value);
  const matches = approved.flatMap(freight =>
    freight.artifacts.flatMap(artifact => {
      if (artifact.kind !== 'image') {
        return artifact.kind === 'chart' && names.includes(artifact.name)
          ? isVersion(value, { ...freight, artifacts: [artifact] }, known)
          : [];
      }
      // An image can also be tagged with its commit, or by a step.
      const artifacts = freight.artifacts.filter(
        it => it.kind !== 'image' || it.repository === artifact.repository,
      );
      const isRelated = names.some(
        repository =>
          compareReference({ ...reference, repository }, artifact, scope) !==
          'unrelated',
      );
      return isRelated
        ? isVersion(value, { ...freight, artifacts }, known)
        : [];
    }),
  );
  if (matches.length === 0) {
    return undefined;
  }
  return matches.includes(true) ? 'same' : 'other';
}

function isApproved(mention: Mention, versions: Versions): boolean {
  const match = compareNamed(mention, versions);
  const { approved, known } = versions;
  return match
    ? match === 'same'
    : approved.some(freight => isVersion(mention.value, freight, known));
}

/** The key that Helm charts use for their own image. */
function isMainTag({ label, names }: Mention): boolean {
  return /(^|values\.|parameters\.)image\.tag$/.test(label) && !names.length;
}

/**
 * Finds a reference that a change sets to a version that is not approved. It
 * may move the version that it replaces elsewhere, as in a blue-green release.
 */
export function findOtherVersion(
  { before, after }: { before: Mention[]; after: Mention[] },
  versions: Versions,
): Mention | undefined {
  const { approved, known } = versions;
  const [added, removed] = [without(after, before), without(before, after)];
  const written = new Set(after.filter(it => isApproved(it, versions)));
  const places = new Set([...written].map(({ place }) => place));
  const displaced = removed.filter(({ place }) => places.has(place));
  const hasImages = imagesIn(approved).length > 0;

  const isDisplaced = ({ value, role }: Mention) => {
    const { tag, digest } = parseReference(value);
    return displaced.some(old => {
      const earlier = parseReference(old.value);
      return (
        (old.role !== Role.Other || role === Role.Other) &&
        (digest ? digest === earlier.digest : tag && tag === earlier.tag)
      );
    });
  };

  const isOther = (mention: Mention) => {
    const { value, names, place } = mention;
    const replaced = removed.filter(it => it.place === place);
    const isWrittenAs = (role: number) =>
      [...written].some(it => it.role >= role);
    if (compareNamed(mention, versions)) {
      const isInBase = replaced.length === 0 && PLACEHOLDER.test(value);
      return !(isInBase && isWrittenAs(Role.Image));
    }
    // Any software can have the number of a version, so one sign is not enough.
    const role = Math.min(mention.role, hasImages ? Role.Image : Role.Version);
    const wasVersion = replaced.some(
      old =>
        (role === Role.Image || !isApproved(old, versions)) &&
        (versionOf(old.value, known) ||
          (role !== Role.Other && isDisplaced(old))),
    );
    if (role === Role.Other || names.length > 0) {
      return wasVersion && !isWrittenAs(role) && versionOf(value, known);
    }
    const signs = [
      wasVersion || (hasImages && isMainTag(mention)),
      versionOf(value, known) !== undefined,
      !isWrittenAs(role) || (wasVersion && role === Role.Image),
    ];
    return signs.filter(Boolean).length >= 2;
  };
  return added.find(it => !written.has(it) && isOther(it) && !isDisplaced(it));
}

/** Whether files deploy another version's image, and not that of the freight. */
export function hasOtherImage(mentions: Mention[], versions: Versions) {
  const images = mentions.filter(({ role }) => role === Role.Image);
  return (
    !images.some(it => isApproved(it, versions)) &&
    images.some(
      it =>
        !PLACEHOLDER.test(it.value) &&
        (compareNamed(it, versions) ||
          isMainTag(it) ||
          (it.names.length === 0 && versionOf(it.value, versions.known))),
    )
  );
}
