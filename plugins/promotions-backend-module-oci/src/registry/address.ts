/** Where a repository of an OCI registry is. */
export interface Address {
  /** As grants name it: `https://docker.io/library/nginx`. */
  url: string;
  /** Within the registry: `library/nginx`. */
  path: string;
  /** Below which its tags, manifests and blobs are. */
  api: string;
}

const HOST = /^[a-z0-9][a-z0-9.-]*(:\d{1,5})?$/i;
const PART = /^[a-z0-9]([a-z0-9._-]*[a-z0-9])?$/;
const HUB = /^((index|registry-1)\.docker\.io|registry\.hub\.docker\.com)$/;

/** Reads a name as `docker pull` does; undefined where it is none, or has a tag. */
export function readAddress(repository: string): Address | undefined {
  const name = withoutScheme(repository);
  const parts = name.split('/');
  const hasHost = name !== repository || /[.:]|^localhost$/.test(parts[0]);
  const [written] = hasHost ? parts.splice(0, 1) : ['docker.io'];
  if (
    !HOST.test(written) ||
    parts.length === 0 ||
    !parts.every(part => PART.test(part))
  ) {
    return undefined;
  }
  const host = written.toLowerCase().replace(HUB, 'docker.io');
  const isHub = host === 'docker.io';
  const path = `${isHub && parts.length === 1 ? 'library/' : ''}${parts.join(
    '/',
  )}`;
  const scheme = repository.startsWith('http://') ? 'http' : 'https';
  return {
    url: `${scheme}://${host}/${path}`,
    path,
    api: `${scheme}://${isHub ? 'registry-1.docker.io' : host}/v2/${path}`,
  };
}

export function withoutScheme(repository: string): string {
  return repository.replace(/^(oci|https?):\/\//, '');
}

/** Of a name that the schema has accepted. */
export function addressOf(repository: string): Address {
  const address = readAddress(repository);
  if (!address) {
    throw new Error('The repository has no valid name.');
  }
  return address;
}
