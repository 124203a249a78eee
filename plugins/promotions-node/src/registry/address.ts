import {
  registryUrl,
  splitRepository,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** The location of a repository in an OCI registry. */
export interface Address {
  /** The URL that grants match: `https://docker.io/library/nginx`. */
  url: string;
  /** The path in the registry: `library/nginx`. */
  path: string;
  /** Base URL of the tag, manifest and blob endpoints. */
  api: string;
}

const HOST = /^[a-z0-9][a-z0-9.-]*(:\d{1,5})?$/i;
const PART = /^[a-z0-9]([a-z0-9._-]*[a-z0-9])?$/;

/**
 * Parses a name as `docker pull` does. Returns undefined if it is invalid or
 * has a tag.
 */
export function readAddress(repository: string): Address | undefined {
  const { scheme, host, path } = splitRepository(repository);
  if (!HOST.test(host) || !path.split('/').every(part => PART.test(part))) {
    return undefined;
  }
  const apiHost = host === 'docker.io' ? 'registry-1.docker.io' : host;
  return {
    url: registryUrl(repository),
    path,
    api: `${scheme}://${apiHost}/v2/${path}`,
  };
}

/** Parses a name that the schema has already validated. */
export function addressOf(repository: string): Address {
  const address = readAddress(repository);
  if (!address) {
    throw new Error('Invalid repository name.');
  }
  return address;
}

/** Returns the name under which an outage of the repository's registry is reported. */
export function registryName({ repository }: { repository: string }): string {
  return `Registry ${splitRepository(repository).host}`;
}
