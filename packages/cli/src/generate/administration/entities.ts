import { CliError } from '../../exitCodes';

export const LOCATION = 'metadata.annotations.backstage.io/managed-by-location';

/**
 * The prefix of catalog locations on the backend's disk. A filter can trust these,
 * because only administrators can put a file there.
 */
export const ON_DISK = 'file:';

export interface Entity {
  kind: string;
  namespace: string;
  name: string;
  /** Prefixes of the catalog locations from which it may be registered. */
  locations?: string[];
}

/** The filter that selects the entity, but no namesake from elsewhere. */
export function entityFilter({
  kind,
  namespace,
  name,
  locations = [],
}: Entity) {
  const identity = {
    kind,
    'metadata.namespace': namespace,
    'metadata.name': name,
  };
  const filters = locations.map($hasPrefix => ({
    ...identity,
    [LOCATION]: { $hasPrefix },
  }));
  return filters.length > 1 ? { $any: filters } : (filters[0] ?? identity);
}

/**
 * The prefix of the catalog locations of all files in a repository.
 *
 * @throws CliError if the URL is invalid
 */
export function locationIn(repository: string): string {
  if (!/^https?:\/\/[^/@]+\/[^\s?#]+$/.test(repository)) {
    throw new CliError(
      'usage',
      '--location must be the URL of a repository, such as https://github.com/acme/shop.',
    );
  }
  const url = repository
    .replace(/(\.git)?\/?$/, '')
    // Bitbucket Data Center serves files at another path than clones.
    .replace(/\/scm\/([^/]+)\/([^/]+)$/, '/projects/$1/repos/$2');
  // Azure DevOps has the file's path in the query.
  return `url:${url}${url.includes('/_git/') ? '?' : '/'}`;
}
