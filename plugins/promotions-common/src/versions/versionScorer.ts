import { Artifact, Freight, ImageArtifact } from '../model';
import { artifactVersion } from './artifact';
import {
  compareReference,
  imagesIn,
  parseReference,
  ReferenceMatch,
  selectsVersion,
} from './reference';
import { Likeness, likenessTo } from './revision';

type Version = Pick<Freight, 'artifacts'>;

interface VersionScope {
  /**
   * The pipeline's versions. A value that is the tag or digest of one of them is never treated
   * as derived from another, as `1.2.0-alpine` could be from `1.2.0`.
   */
  known?: readonly Version[];
  /** See `ReferenceScope`. */
  mayBeDerived?: boolean;
}

/** Separates a version from the rest of a value, such as a URL or a command. */
const SEPARATORS = /[\s"'=?&,;()/]+/;
/** Tags such as `sha-1a2b3c4` and `main-1a2b3c4`. */
const HASH_SUFFIX = /-([0-9a-f]{7,64})$/;

/** The parts of a value that can be a version. */
export function wordsOf(value: string): string[] {
  const words = [value, ...value.split(SEPARATORS)].filter(Boolean);
  const hashes = words.flatMap(word => HASH_SUFFIX.exec(word)?.[1] ?? []);
  return [...new Set([...words, ...hashes])];
}

/**
 * Compares a value in git or in a cluster with versions, ignoring its
 * repository. Parses it once, and returns the function that scores a version.
 */
export function versionScorer(
  value: string,
  { known = [], mayBeDerived }: VersionScope = {},
): (version: Version) => Likeness {
  const { tag, digest } = parseReference(value);
  const spellings = wordsOf(value).map(likenessTo);
  const scope = { known: known.flatMap(asImages), mayBeDerived };
  const matchOf = (image: ImageArtifact): ReferenceMatch =>
    compareReference({ tag, digest }, image, scope);
  // If the value's digest belongs to a known version, only that digest matches. Another version
  // must not match just because it has the same tag.
  const isPinned = digest && imagesIn(known).some(it => it.digest === digest);
  return version => {
    if (digest && imagesIn([version]).some(it => it.digest === digest)) {
      return 2;
    }
    if (isPinned) {
      return 0;
    }
    const score = Math.max(0, ...spellings.map(it => it(version))) as Likeness;
    const hasTag = () => asImages(version).map(matchOf).some(selectsVersion);
    return score || ((digest || mayBeDerived) && hasTag() ? 1 : 0);
  };
}

/** The version of any artifact can serve as a tag. */
function asImages({ artifacts }: Version): ImageArtifact[] {
  return artifacts.map((it: Artifact) =>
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
