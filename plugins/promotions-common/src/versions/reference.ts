import { Freight, ImageArtifact } from '../model';
import { splitRepository } from './registryUrl';
import { plainVersion } from './revision';
import { splitImage } from './search/terms';

/** The parts of an image reference. A version field may have no repository. */
export type Reference = Partial<
  Pick<ImageArtifact, 'repository' | 'tag' | 'digest'>
>;

/**
 * - `retagged`: the digest selects this version, but the tag names another
 * - `unrelated`: another image, or one that cannot be compared
 */
export type ReferenceMatch = 'same' | 'retagged' | 'other' | 'unrelated';

/** Other versions and names of an image. */
export interface ReferenceScope {
  /** The pipeline's images. */
  known?: readonly ImageArtifact[];
  /** The repositories to which the stage's files map it. */
  names?: readonly string[];
  /** Whether a tag such as `1.2.0-alpine`, which a chart derives, is `1.2.0`. */
  mayBeDerived?: boolean;
}

const DIGEST = /^sha(256|384|512):[0-9a-f]+$/i;

/** Parses the value of a version field: a tag, a digest, both, or an image. */
export function parseReference(value: string): Reference {
  if (DIGEST.test(value)) {
    return { digest: value };
  }
  const { repository, tag, digest } = splitImage(value);
  if (digest !== undefined && !DIGEST.test(digest)) {
    return {};
  }
  return tag === undefined && !repository.includes('/')
    ? { tag: repository || undefined, digest }
    : { repository, tag, digest };
}

export function imagesIn(
  freight: ReadonlyArray<Pick<Freight, 'artifacts'>>,
): ImageArtifact[] {
  return freight
    .flatMap(({ artifacts }) => artifacts)
    .filter(artifact => artifact.kind === 'image');
}

/**
 * Compares a reference, in git or in a cluster, with the image of a version.
 * A digest decides under any repository name, as it does for a container runtime.
 */
export function compareReference(
  reference: Reference,
  image: Reference,
  { known = [], names = [], mayBeDerived }: ReferenceScope = {},
): ReferenceMatch {
  const { repository, tag, digest } = reference;
  const versions = known.filter(it => it.repository === image.repository);
  const hasTag = (other: Reference) =>
    Boolean(tag && other.tag && plainVersion(tag) === plainVersion(other.tag));
  const isKnownTag = [image, ...versions].some(hasTag);
  if (digest && digest === image.digest) {
    // An alias such as `stable` or `1.2` names no other version.
    const isVersion = isKnownTag || patternOf(tag) === patternOf(image.tag);
    return image.tag && isVersion && !hasTag(image) ? 'retagged' : 'same';
  }
  if (digest && versions.some(it => it.digest === digest)) {
    const isOwn = versions.some(
      it => !image.digest && it.digest === digest && it.tag === image.tag,
    );
    return isOwn ? 'same' : 'other';
  }
  if (repository && image.repository) {
    const isNamed = [image.repository, ...names].some(name =>
      isUnder(repository, name),
    );
    // An admission webhook can move an image to a mirror that no file names.
    const isMirror =
      isKnownTag && baseName(repository) === baseName(image.repository);
    if (!isNamed && !isMirror) {
      return 'unrelated';
    }
  }
  if (
    mayBeDerived &&
    tag &&
    !isKnownTag &&
    image.tag &&
    partsOf(tag).includes(partsOf(image.tag))
  ) {
    return 'same';
  }
  if (digest && image.digest) {
    return 'other';
  }
  if (!tag || !image.tag) {
    return 'unrelated';
  }
  return hasTag(image) ? 'same' : 'other';
}

/** Whether the reference deploys the version, whatever its tag says. */
export function selectsVersion(match: ReferenceMatch): boolean {
  return match === 'same' || match === 'retagged';
}

/** Ignores the registry, and the prefix that a pull-through cache adds. */
function isUnder(repository: string, name: string): boolean {
  const [found, own] = [repository, name].map(splitRepository);
  return own.path.includes('/')
    ? `/${found.path}`.endsWith(`/${own.path}`)
    : found.path === own.path;
}

function partsOf(tag: string): string {
  return `-${tag}-`.replace(/[-_+](v(?=\d))?/g, '-');
}

/** A tag without its numbers and hashes. */
function patternOf(tag = ''): string {
  return plainVersion(tag).replace(/[0-9a-f]{7,}|\d+/g, '0');
}

/** The last part of an image's name, which a mirror keeps. */
export function baseName(repository: string): string {
  return repository.slice(repository.lastIndexOf('/') + 1);
}
