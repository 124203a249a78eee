import {
  ClusterPlace,
  Environment,
  matchesGlob,
  OwnedRepository,
} from '@promotions/backstage-plugin-promotions-common';
import {
  canonicalUrl,
  lenientPath,
  NamedPlaces,
  resolvedPath,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { minimatch } from 'minimatch';
import { describeClusterResource, touchesCluster } from '../clusters';
import { coversHost, mayCoverRepository } from '../patterns';
import { coversTopic } from '../topics';

type Owner = Pick<Environment, 'owns'>;

/** A file on a branch, or without a path, the whole branch or tag. */
export interface RepositoryPart {
  url: URL;
  branch: string;
  path?: string;
}

/**
 * Describes a resource of the environment that the stage references, if any.
 * Resources that steps resolve at run time are checked then.
 */
export function findReferencedResource(
  { owns }: Owner,
  named: NamedPlaces,
): string | undefined {
  const target = named.targets.find(name =>
    owns.targets.some(pattern => matchesGlob(pattern, name)),
  );
  if (target !== undefined) {
    return `It deploys to the target ${target}`;
  }
  const secret = owns.secrets.find(name => named.secrets.has(name));
  if (secret !== undefined) {
    return `It uses the secret ${secret}`;
  }
  const place = named.clusters?.find(each => ownsCluster({ owns }, each));
  if (place) {
    return `It reaches the ${describeClusterResource(place)}`;
  }
  const texts = [...named.addresses];
  const topic = texts.find(text => ownsTopic({ owns }, text));
  if (topic !== undefined) {
    return `It publishes to the topic ${topic}`;
  }
  const urls = texts.flatMap(text => urlOf(text) ?? []);
  const called = urls.find(url => ownsUrl({ owns }, url));
  if (called) {
    return `It calls ${called.origin}${called.pathname}`;
  }
  for (const repository of owns.repositories) {
    const url = urls.find(each => isOfRepository(repository, each));
    const part = url && findReferencedPart(repository, named);
    if (part !== undefined) {
      return `It works on ${part || 'the repository'} in ${url?.href}`;
    }
  }
  return undefined;
}

export function ownsUrl({ owns }: Owner, url: URL): boolean {
  return owns.hosts.some(
    ({ host, paths }) =>
      ownsHost(host, url) &&
      (paths === undefined ||
        paths.some(pattern => coversUrlPath(pattern, url))),
  );
}

export function ownsCluster({ owns }: Owner, place: ClusterPlace): boolean {
  return owns.clusters?.some(part => touchesCluster(part, place)) ?? false;
}

export function ownsTopic({ owns }: Owner, topic: string): boolean {
  return owns.topics.some(pattern => coversTopic(pattern, topic));
}

/** Whether the environment owns the whole repository, or any part of it. */
export function ownsRepository(
  { owns }: Owner,
  url: URL,
  how: 'whole' | 'part',
): boolean {
  return owns.repositories.some(
    repository =>
      isOfRepository(repository, url) &&
      (how === 'part' ||
        (repository.branches === undefined && repository.paths === undefined)),
  );
}

export function ownsPart(
  { owns }: Owner,
  { url, branch, path }: RepositoryPart,
): boolean {
  return owns.repositories.some(
    repository =>
      isOfRepository(repository, url) &&
      coversBranch(repository, branch) &&
      (path === undefined
        ? repository.paths === undefined
        : (repository.paths?.some(pattern => coversPath(pattern, path)) ??
          true)),
  );
}

/** Like {@link ownsPart}, but an unknown branch may be any branch. */
export function mayOwnFile(
  { owns }: Owner,
  { url, branch, path }: { url: URL; branch?: string; path: string },
): boolean {
  return owns.repositories.some(
    repository =>
      isOfRepository(repository, url) &&
      mayCoverFile(repository, { branch, path }),
  );
}

/** Whether the entry's branches and paths cover a file, whatever its URL is. */
export function mayCoverFile(
  repository: OwnedRepository,
  { branch, path }: { branch?: string; path: string },
): boolean {
  return (
    (branch === undefined || coversBranch(repository, branch)) &&
    (repository.paths?.some(pattern => coversPath(pattern, path)) ?? true)
  );
}

/** Whether the environment may own any file on the branch. */
export function ownsAnythingOn(
  { owns }: Owner,
  { url, branch }: RepositoryPart,
): boolean {
  return owns.repositories.some(
    repository =>
      isOfRepository(repository, url) && coversBranch(repository, branch),
  );
}

/**
 * The owned path or branch that a stage references. Empty for the whole
 * repository.
 */
export function findReferencedPart(
  owned: OwnedRepository,
  { paths, branches }: NamedPlaces,
): string | undefined {
  // No branch means the default branch, whose name is unknown here.
  const branch = [...branches].find(name => coversBranch(owned, name));
  if (owned.branches && branches.size > 0 && branch === undefined) {
    return undefined;
  }
  if (!owned.paths) {
    return owned.branches ? (branch ?? owned.branches[0]) : '';
  }
  // A path may start with the directory of the clone, which is itself one of the
  // paths. So also try each path relative to the others.
  const folders = new Set([...paths].map(resolvedPath));
  return [...paths].find(text =>
    [...relativePaths(resolvedPath(text), folders)].some(path =>
      owned.paths?.some(pattern => coversPath(pattern, path)),
    ),
  );
}

function* relativePaths(path: string, folders: Set<string>) {
  yield path;
  for (let at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1)) {
    if (folders.has(path.slice(0, at))) {
      yield path.slice(at + 1);
    }
  }
}

function coversBranch({ branches }: OwnedRepository, branch: string): boolean {
  return branches?.some(pattern => matchesGlob(pattern, branch)) ?? true;
}

/** A pattern without a port matches any port. */
function ownsHost(pattern: string, url: URL): boolean {
  if (/:\d+$/.test(pattern)) {
    return coversHost(pattern, url);
  }
  const plain = new URL(url);
  plain.port = '';
  return coversHost(pattern, plain);
}

/** Servers differ in what they decode, so match both interpretations. */
function coversUrlPath(pattern: string, url: URL): boolean {
  return [canonicalUrl(url).pathname, lenientPath(url)].some(path =>
    coversPath(pattern, path),
  );
}

/** A directory covers its contents, and `/` covers everything. */
export function coversPath(pattern: string, path: string): boolean {
  const [owned, actual] = [resolvedPath(pattern), resolvedPath(path)];
  const options = { dot: true, nocase: true };
  return (
    owned === '' ||
    minimatch(actual, owned, options) ||
    minimatch(actual, `${owned}/**`, options)
  );
}

function isOfRepository({ url: pattern }: OwnedRepository, url: URL): boolean {
  return mayCoverRepository(pattern, url);
}

export function urlOf(text: string): URL | undefined {
  return /^https?:\/\//i.test(text) && URL.canParse(text)
    ? new URL(text)
    : undefined;
}
