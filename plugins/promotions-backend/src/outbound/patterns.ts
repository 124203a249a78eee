import {
  canonicalUrl,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { azureRepository } from '@promotions/backstage-plugin-promotions-node/internal';
import { hostnameOf } from './urls';

/**
 * Whether a grant pattern matches a repository. `*` matches within a path
 * segment, and a trailing `/*` matches everything below. The `.git` suffix is
 * optional. The scheme and the case of the path must match.
 */
export function coversRepository(pattern: string, repository: URL): boolean {
  const [granted, url] = [pattern, repository].map(canonicalUrl);
  return (
    granted.origin === url.origin &&
    matchesPath(granted.pathname, url.pathname.replace(/\.git$/, ''))
  );
}

/**
 * Like {@link coversRepository}, but also true for every other address under
 * which a forge may serve the repository. Use it to restrict, never to grant.
 */
export function mayCoverRepository(pattern: string, repository: URL): boolean {
  // `/*.git` is one level, whereas `/*` is everything below.
  const suffix = /\*\.git\/?$/i.test(pattern) ? '.git' : '';
  return [repository, ...(azureRepository(repository)?.urls ?? [])].some(url =>
    matchesPath(repositoryKey(pattern) + suffix, repositoryKey(url)),
  );
}

/** Whether a host pattern (`host`, `host:port` or `*.host`) matches a URL. */
export function coversHost(pattern: string, url: URL): boolean {
  const [, name, port] = /^(.*?)(?::(\d+))?$/.exec(pattern.toLowerCase()) ?? [];
  const hostname = hostnameOf(url).toLowerCase();
  const covered = name.startsWith('*.')
    ? hostname.endsWith(name.slice(1)) && hostname.length > name.length - 1
    : hostname === name;
  return covered && portOf(url) === (port ?? defaultPort(url));
}

function matchesPath(pattern: string, path: string): boolean {
  const expression = pathExpression(pattern);
  return expression.test(path) || expression.test(`${path}.git`);
}

function pathExpression(path: string): RegExp {
  const [, stem, below] = /^(.*?)(\/\*{1,2})?$/s.exec(
    path.replace(/\/$/, ''),
  ) ?? ['', path];
  const escaped = stem
    .replace(/[.+?^${}()|[\]\\]/g, '\\$&')
    .replace(/\*+/g, '[^/]*');
  return new RegExp(`^${escaped}${below ? '/.+' : ''}$`, 's');
}

function portOf(url: URL): string {
  return url.port || defaultPort(url);
}

function defaultPort(url: URL): string {
  return url.protocol === 'http:' ? '80' : '443';
}
