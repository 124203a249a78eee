import { Artifact, Freight } from '../model';
import { artifactRevisions } from './artifact';

/*
 * The forms in which versions are reported:
 *
 *   6.1.0  v6.1.0  1.8.0+1  1.8.0_1      people, Helm, Flux HelmRelease
 *   ghcr.io/org/podinfo:6.1.0            people
 *   1234567890ab…  12345678              Argo CD, people
 *   main@sha1:1234…  refs/tags/v1@sha1:… Flux, of a git repository
 *   6.1.0@sha256:cccc…  sha256:cccc…     Flux, of a registry or a bucket
 *   main/1234567890ab…                   Flux before version 2
 */
const WITH_HASH =
  /^(?:(?<pointer>.+)@)?(?<algorithm>sha1|sha256|sha384|sha512|blake3):(?<hash>[0-9a-f]{7,128})$/i;
const BEFORE_HASH = /^(?<pointer>.+)\/(?<hash>[0-9a-f]{40}|[0-9a-f]{64})$/i;
const HASH = /^[0-9a-f]{7,64}$/i;
const IMAGE = /^(?:[^@\s]*\/)?[^/:@\s]+:(?<tag>[\w][\w.-]{0,127})$/;
const VERSION = /^v?\d/i;
/** Charts in registries have an underscore where their version has a plus. */
const TAG_WITH_BUILD = /^(v?\d+\.\d+\.\d+[^_+]*)_/i;

/** A hash, no date: Flux puts that of its source in the place of the build that a chart had. */
const BUILD_OF_SOURCE = /\+(?=\d*[a-f])[0-9a-f]{12}(?:\.\d+)?$/i;

/** Whole hashes of commits, by SHA-1 and by SHA-256. */
const WHOLE = [40, 64];

interface ParsedRevision {
  /** Plain names that it may stand for, as they are written. */
  names: string[];
  /** Versions among them, without `v`, with their build and without. */
  versions: string[];
  /** Of what was deployed, or its beginning: lower-case hexadecimal digits. */
  hash?: string;
  /** That the hash is of a commit, or of what lies in a registry; unknown if absent. */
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
      // A git repository may be hashed by SHA-256 too.
      of: of === 'digest' && isReference(pointer) ? undefined : of,
    };
  }
  const tag = IMAGE.exec(revision)?.groups?.tag;
  return {
    names: revision === '' ? [] : unique([revision, ...(tag ? [tag] : [])]),
    ...(HASH.test(revision) && { hash: revision.toLowerCase() }),
  };
}

/** A branch names no version. */
function nameOfPointer(pointer: string): string | undefined {
  const name = IMAGE.exec(pointer)?.groups?.tag ?? pointer;
  const tag = name.replace(/^refs\/tags\//, '');
  return VERSION.test(tag) || tag === 'latest' ? tag : undefined;
}

function isReference(pointer: string | undefined): boolean {
  return pointer !== undefined && /^refs\/|^[^:]*\/[^:]*$/.test(pointer);
}

/**
 * The plain names (see `artifactRevisions`) that a reported revision may
 * stand for, to look freight up by; `revisionLikeness` then decides.
 *
 * @public
 */
export function revisionNames(revision: string): string[] {
  const { names, versions } = parseRevision(revision);
  return unique([
    ...names,
    ...versions.flatMap(version => [version, `v${version}`]),
  ]);
}

/**
 * With what the hash of a commit begins that the revision may be short for;
 * undefined where it is none, or whole.
 *
 * @public
 */
export function shortHash(revision: string): string | undefined {
  const { hash } = parseRevision(revision);
  return hash && !WHOLE.includes(hash.length) ? hash : undefined;
}

/**
 * The whole hash of the commit that was deployed, where the revision may be one.
 *
 * @public
 */
export function commitOf(revision: string): string | undefined {
  const { hash, of } = parseRevision(revision);
  return hash && of !== 'digest' && WHOLE.includes(hash.length)
    ? hash
    : undefined;
}

/**
 * How sure it is that a revision names something: 2 as it is called, 1 in
 * other words (`1.4.2` for `v1.4.2`, `1.8.0+1` for `1.8.0`, a short hash), 0
 * not at all.
 *
 * @public
 */
export type Likeness = 0 | 1 | 2;

/**
 * How well a reported revision names this freight by the version, tag, digest
 * or commit of one of its artifacts.
 *
 * A tag may be moved to other content. Where the revision states a digest or
 * commit and the artifact knows its own, that decides and the tag does not count.
 *
 * @public
 */
export function revisionLikeness(
  freight: Pick<Freight, 'artifacts'>,
  revision: string,
): Likeness {
  return likenessTo(revision)(freight);
}

/**
 * As `revisionLikeness`, for one revision and much freight.
 *
 * @internal
 */
export function likenessTo(
  revision: string,
): (freight: Pick<Freight, 'artifacts'>) => Likeness {
  const parsed = parseRevision(revision);
  return ({ artifacts }) =>
    best(artifacts.map(artifact => likenessOf(artifact, parsed)));
}

/**
 * Whether a reported revision names this freight; see `revisionLikeness`.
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
 * How well a reported revision names what a step has left outside: the hash of
 * a commit, a tag, a digest or a version.
 *
 * @public
 */
export function outsideLikeness(left: string, revision: string): Likeness {
  const { hash, names } = parseRevision(left);
  const reported = parseRevision(revision);
  return hash && reported.hash && WHOLE.includes(hash.length)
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
  const decides = of === (artifact.kind === 'commit' ? 'commit' : 'digest');
  return decides || same ? same : likenessOfNames(names, revision);
}

function hashOf(artifact: Artifact): string | undefined {
  switch (artifact.kind) {
    case 'image':
      return artifact.digest?.replace(/^[^:]*:/, '').toLowerCase();
    case 'commit':
      return artifact.commit.toLowerCase();
    case 'generic':
      // Made of what was reported.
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

/** What was deployed may have got a build of its own on the way. */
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
  const isRebuilt = versions.some(version => BUILD_OF_SOURCE.test(version));
  const isMeant = (version: string) =>
    versions.includes(isRebuilt ? withoutBuild(version) : version);
  return own.some(name => VERSION.test(name) && isMeant(plainVersion(name)))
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
