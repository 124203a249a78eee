import { Artifact, Freight } from '../model';
import { artifactRevisions } from './artifact';

/*
 * Formats of reported revisions:
 *
 * ```
 * 6.1.0  v6.1.0  1.8.0+1  1.8.0_1      users, Helm, Flux HelmRelease
 * ghcr.io/org/podinfo:6.1.0            users
 * 1234567890ab…  12345678              Argo CD, users
 * main@sha1:1234…  refs/tags/v1@sha1:… Flux, Git repositories
 * 6.1.0@sha256:cccc…  sha256:cccc…     Flux, registries and buckets
 * main/1234567890ab…                   Flux before version 2
 * ```
 */
const WITH_HASH =
  /^(?:(?<pointer>.+)@)?(?<algorithm>sha1|sha256|sha384|sha512|blake3):(?<hash>[0-9a-f]{7,128})$/i;
const BEFORE_HASH = /^(?<pointer>.+)\/(?<hash>[0-9a-f]{40}|[0-9a-f]{64})$/i;
const HASH = /^[0-9a-f]{7,64}$/i;
const IMAGE = /^(?:[^@\s]*\/)?[^/:@\s]+:(?<tag>[\w][\w.-]{0,127})$/;
const VERSION = /^v?\d/i;
/**
 * Chart tags in registries use an underscore in place of the version's plus.
 */
const TAG_WITH_BUILD = /^(v?\d+\.\d+\.\d+[^_+]*)_/i;

/**
 * Flux replaces a chart's build metadata with its source hash. Does not match
 * dates.
 */
const SOURCE_HASH_BUILD = /\+(?=\d*[a-f])[0-9a-f]{12}(?:\.\d+)?$/i;

/** Lengths of full SHA-1 and SHA-256 commit hashes. */
const FULL_HASH_LENGTHS = [40, 64];

interface ParsedRevision {
  /** Plain names that the revision can refer to, as written. */
  names: string[];
  /**
   * The versions among `names`, without `v`, with and without build metadata.
   */
  versions: string[];
  /** The full or abbreviated hash, in lowercase hex. */
  hash?: string;
  /** Whether the hash is a commit or a registry digest. Absent if unknown. */
  of?: 'commit' | 'digest';
}

function parseRevision(text: string): ParsedRevision {
  const parsed = parseForm(text);
  const versions = parsed.names
    .filter(name => VERSION.test(name))
    .map(plainVersion);
  return {
    ...parsed,
    versions: unique([...versions, ...versions.map(withoutBuild)]),
  };
}

function parseForm(text: string): Omit<ParsedRevision, 'versions'> {
  const revision = text.trim();
  const { pointer, algorithm, hash } =
    (WITH_HASH.exec(revision) ?? BEFORE_HASH.exec(revision))?.groups ?? {};
  if (hash) {
    const hex = hash.toLowerCase();
    const of = algorithm && !/^sha1$/i.test(algorithm) ? 'digest' : 'commit';
    const own = of === 'commit' ? hex : `${algorithm.toLowerCase()}:${hex}`;
    const named = pointer ? [nameOfPointer(pointer), revision] : [];
    return {
      names: unique([own, ...named.filter(name => name !== undefined)]),
      hash: hex,
      // A Git repository can also use SHA-256.
      of: of === 'digest' && isReference(pointer) ? undefined : of,
    };
  }
  const tag = IMAGE.exec(revision)?.groups?.tag;
  return {
    names: revision === '' ? [] : unique([revision, ...(tag ? [tag] : [])]),
    ...(HASH.test(revision) && { hash: revision.toLowerCase() }),
  };
}

/** Returns the tag of a reference. Branch names are ignored. */
function nameOfPointer(pointer: string): string | undefined {
  const name = IMAGE.exec(pointer)?.groups?.tag ?? pointer;
  const tag = name.replace(/^refs\/tags\//, '');
  return VERSION.test(tag) || tag === 'latest' ? tag : undefined;
}

function isReference(pointer: string | undefined): boolean {
  return pointer !== undefined && /^refs\/|^[^:]*\/[^:]*$/.test(pointer);
}

/**
 * Returns the plain names (see `artifactRevisions`) that a reported revision
 * can refer to. Use them to find candidates, then compare with
 * `revisionLikeness`.
 */
export function revisionNames(revision: string): string[] {
  const { names, versions } = parseRevision(revision);
  return unique([
    ...names,
    ...versions.flatMap(version => [version, `v${version}`]),
  ]);
}

/**
 * Returns the abbreviated hash in a revision, or undefined if there is no hash
 * or it is complete.
 */
export function shortHash(revision: string): string | undefined {
  const { hash } = parseRevision(revision);
  return hash && !FULL_HASH_LENGTHS.includes(hash.length) ? hash : undefined;
}

/** Returns the full commit hash in a revision, if it may contain one. */
export function commitOf(revision: string): string | undefined {
  const { hash, of } = parseRevision(revision);
  return hash && of !== 'digest' && FULL_HASH_LENGTHS.includes(hash.length)
    ? hash
    : undefined;
}

/**
 * How well a revision matches: 2 for an exact match, 1 for an equivalent
 * spelling (`1.4.2` for `v1.4.2`, `1.8.0+1` for `1.8.0`, a short hash), 0 for
 * no match.
 */
export type Likeness = 0 | 1 | 2;

/**
 * Scores how well a reported revision matches the version, tag, digest or
 * commit of any artifact in the freight.
 *
 * Tags can move, so if both the revision and the artifact have a digest or
 * commit, the tag is ignored.
 */
export function revisionLikeness(
  freight: Pick<Freight, 'artifacts'>,
  revision: string,
): Likeness {
  return likenessTo(revision)(freight);
}

/** Like `revisionLikeness`, but parses the revision once for many freight. */
export function likenessTo(
  revision: string,
): (freight: Pick<Freight, 'artifacts'>) => Likeness {
  const parsed = parseRevision(revision);
  return ({ artifacts }) =>
    best(artifacts.map(artifact => likenessOf(artifact, parsed)));
}

/**
 * Whether a reported revision matches the freight; see `revisionLikeness`.
 *
 * @public
 */
export function freightMatchesRevision(
  freight: Pick<Freight, 'artifacts'>,
  revision: string,
): boolean {
  return revisionLikeness(freight, revision) > 0;
}

/**
 * Scores how well a reported revision matches one that a step published: a
 * commit hash, tag, digest or version.
 */
export function outsideLikeness(published: string, revision: string): Likeness {
  const { hash, names } = parseRevision(published);
  const reported = parseRevision(revision);
  return hash && reported.hash && FULL_HASH_LENGTHS.includes(hash.length)
    ? likenessOfHash(hash, reported.hash)
    : likenessOfNames(names, reported);
}

function likenessOf(artifact: Artifact, revision: ParsedRevision): Likeness {
  const names = artifactRevisions(artifact);
  const { hash, of } = revision;
  const own = hashOf(artifact);
  if (own === undefined || hash === undefined) {
    return likenessOfNames(names, revision);
  }
  const same = likenessOfHash(own, hash);
  const isAuthoritative =
    of === (artifact.kind === 'commit' ? 'commit' : 'digest');
  return isAuthoritative || same ? same : likenessOfNames(names, revision);
}

function hashOf(artifact: Artifact): string | undefined {
  switch (artifact.kind) {
    case 'image':
      return artifact.digest?.replace(/^[^:]*:/, '').toLowerCase();
    case 'commit':
      return artifact.commit.toLowerCase();
    case 'generic':
      // The version may have been copied from a reported revision.
      return commitOf(artifact.version);
    default:
      return undefined;
  }
}

function likenessOfHash(own: string, reported: string): Likeness {
  if (own === reported) {
    return 2;
  }
  return own.startsWith(reported) ? 1 : 0;
}

/** The deployed version may have gained build metadata. */
function likenessOfNames(
  own: string[],
  { names, versions }: ParsedRevision,
): Likeness {
  if (own.some(name => names.includes(name))) {
    return 2;
  }
  if (versions.length === 0) {
    return 0;
  }
  const isRebuilt = versions.some(version => SOURCE_HASH_BUILD.test(version));
  const matchesVersion = (version: string) =>
    versions.includes(isRebuilt ? withoutBuild(version) : version);
  return own.some(
    name => VERSION.test(name) && matchesVersion(plainVersion(name)),
  )
    ? 1
    : 0;
}

export function plainVersion(version: string): string {
  return version.replace(/^v(?=\d)/i, '').replace(TAG_WITH_BUILD, '$1+');
}

export function withoutBuild(version: string): string {
  return version.replace(/\+.*$/, '');
}

function best(all: Likeness[]): Likeness {
  return all.reduce<Likeness>((a, b) => (a > b ? a : b), 0);
}

function unique(names: string[]): string[] {
  return [...new Set(names)];
}
