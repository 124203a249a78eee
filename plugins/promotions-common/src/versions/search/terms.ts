import { changeRequestIn } from '../../lib/forges';
import { artifactRevisions } from '../artifact';
import {
  commitOf,
  plainVersion,
  revisionNames,
  withoutBuild,
} from '../revision';
import { Artifact, ImageArtifact } from '../../model';

/*
 * Terms are stored. Changing their format requires a migration that sets
 * `freight.has_terms` to false, and a new run of `upgradeStoredData`.
 * Partial snapshots rely on them to find the freight that an event names, and
 * rejected freight with the same artifacts.
 */

/**
 * Stays below PostgreSQL's index entry limit, even with multibyte characters.
 */
const MAX_TERM = 700;

/**
 * An image is indexed by its full name and by up to this many trailing
 * segments.
 */
const MAX_PARTS = 3;

/**
 * Matches `sha-1a2b3c4` and `1.2.0-4-g1a2b3c4`, but not digits only, which may
 * be a date.
 */
const HASH_IN_TAG = /(?:^|[-_.+])g?((?=\d*[a-f])[0-9a-f]{7,40})(?=$|[-_.+])/g;

/**
 * Each word is followed by a space, so that prefix matches end at word
 * boundaries.
 */
export function term(
  kind: 'version' | 'image' | 'request',
  ...words: string[]
): string {
  return `${kind} ${words.join(' ')} `.toLowerCase().slice(0, MAX_TERM);
}

export function hashTerm(hash: string): string {
  return `hash ${hash.replace(/^.*:/, '')}`.toLowerCase();
}

/** Placeholder for a missing tag or digest. */
export const NONE = '-';

export function artifactTerms(artifact: Artifact): string[] {
  const full = fullHash(artifact);
  const names = artifactRevisions(artifact).filter(name => name !== full);
  const hashes = names.flatMap(
    name =>
      commitOf(name) ??
      [...name.toLowerCase().matchAll(HASH_IN_TAG)].map(([, hash]) => hash),
  );
  return [
    ...names
      .map(plainVersion)
      .flatMap(version => [version, withoutBuild(version)])
      .map(version => term('version', version)),
    ...[...hashes, ...(full ? [full] : [])].map(hashTerm),
    ...repositoryTerms(artifact),
  ];
}

/**
 * Returns term prefixes for a reported revision. All freight that the revision
 * can name has a term that starts with one of them.
 */
export function revisionTerms(revision: string): string[] {
  const names = revisionNames(revision);
  return [
    ...names.map(name => term('version', plainVersion(name))),
    ...names.map(hashTerm).filter(it => /^hash [0-9a-f]{7,}$/.test(it)),
  ];
}

function fullHash(artifact: Artifact): string | undefined {
  if (artifact.kind === 'image') {
    return artifact.digest;
  }
  return artifact.kind === 'commit' ? artifact.commit : undefined;
}

function repositoryTerms(artifact: Artifact): string[] {
  if (artifact.kind === 'image') {
    const { repository, tag = NONE, digest } = artifact;
    const parts = fullImageName(repository).split('/');
    return parts
      .map((_, from) => parts.slice(from).join('/'))
      .filter((_, from) => from === 0 || from >= parts.length - MAX_PARTS)
      .map(name => term('image', name, tag, digest ? 'digest' : NONE));
  }
  if (artifact.kind !== 'commit') {
    return [];
  }
  const number =
    artifact.changeRequest ??
    changeRequestIn(artifact.subject ?? '', undefined);
  return number
    ? [term('request', number, ...repositoryWords(artifact.repository))]
    : [];
}

/** Returns the repository name and owner, which clone and web URLs share. */
export function repositoryWords(address: string): string[] {
  return address
    .replace(/\.git\/?$/, '')
    .split(/[/:]/)
    .filter(part => !['', '-', '_git', 'repos'].includes(part))
    .slice(-2)
    .reverse();
}

export function hasRegistry(image: string): boolean {
  return /^(?:localhost|[^/.:]*[.:][^/]*)\//.test(image);
}

/** Splits `registry:5000/name:tag@digest`. Tag and digest are optional. */
export function splitImage(image: string): {
  repository: string;
  tag?: string;
  digest?: string;
} {
  const [reference, digest] = image.split(/@(.*)/s);
  const tag = /:([^:/]+)$/.exec(reference);
  return { repository: reference.slice(0, tag?.index), tag: tag?.[1], digest };
}

/** Returns `docker.io/library/nginx` for `nginx`. */
export function fullImageName(image: string): string {
  const name = image.toLowerCase().replace(/^(?:index\.)?docker\.io\//, '');
  if (hasRegistry(name)) {
    return name;
  }
  return `docker.io/${name.includes('/') ? '' : 'library/'}${name}`;
}

/** Compares digests if both are known, because tags can move. */
export function isSameImage(a: ImageArtifact, b: ImageArtifact): boolean {
  return a.digest && b.digest
    ? a.digest === b.digest
    : a.tag === b.tag &&
        fullImageName(a.repository) === fullImageName(b.repository);
}
