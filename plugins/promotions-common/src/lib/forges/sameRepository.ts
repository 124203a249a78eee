import { repositoryKey } from './addresses';

const SSH_URL = /^ssh:\/\/(?:[^@/]+@)?([^:/]+)(?::(\d+))?\/(.+)$/;
const SCP_ADDRESS = /^[^@/]+@([^:/]+):()\/?(.+)$/;
const AZURE_SSH_HOST = /^(ssh\.dev\.azure|vs-ssh\.visualstudio)\.com$/;
/** Hosts that serve SSH on port 443. */
const SSH_SUBDOMAIN =
  /^(alt)?ssh\.(?=(github\.com|gitlab\.com|bitbucket\.org)$)/;
const BITBUCKET_SSH_PORT = '7999';

/**
 * Converts an SSH address as the common forges do, and removes credentials.
 * Returns undefined for any other scheme.
 */
export function toHttpUrl(address: string): string | undefined {
  if (/^https?:\/\//.test(address)) {
    return address.replace(/\/\/[^/]*@/, '//').replace(/\/$/, '');
  }
  const [, host, port, path] = parseSsh(address) ?? [];
  if (!host) {
    return undefined;
  }
  if (AZURE_SSH_HOST.test(host)) {
    const [, organization, project, name] = path.split('/');
    return `https://dev.azure.com/${organization}/${project}/_git/${name}`;
  }
  const prefix = port === BITBUCKET_SSH_PORT ? 'scm/' : '';
  return `https://${host.replace(SSH_SUBDOMAIN, '')}/${prefix}${path}`;
}

/**
 * Whether an address from a controller or a manifest names a repository. Ignores
 * the host, because controllers often use an internal one, so it must never
 * decide about access.
 */
export function isSameRepository(a: string, b: string): boolean {
  const isSshFormOf = (ssh: string, other: string) =>
    // SSH omits the path under which a forge is served, and Bitbucket's `scm`.
    parseSsh(ssh) !== null &&
    parseSsh(other) === null &&
    pathOf(ssh).includes('/') &&
    pathOf(other).endsWith(`/${pathOf(ssh)}`);
  // Argo CD names a chart's registry without a scheme.
  const [bareA, bareB] = [a, b].map(it => it.replace(/^oci:\/\/|\/$/g, ''));
  return (
    bareA === bareB ||
    pathOf(a) === pathOf(b) ||
    isSshFormOf(a, b) ||
    isSshFormOf(b, a)
  );
}

function parseSsh(address: string) {
  return SSH_URL.exec(address) ?? SCP_ADDRESS.exec(address);
}

function pathOf(address: string): string {
  const url = toHttpUrl(address) ?? address;
  // Azure DevOps used to name the organization in the host.
  const key = repositoryKey(url)
    .toLowerCase()
    .replace(/^([^./]+)\.visualstudio\.com(\/defaultcollection)?/, '/$1');
  const path = URL.canParse(url) ? key.replace(/^[^/]*\/(?=.)/, '') : key;
  // It also omits a project that has the name of the repository.
  return path.replace(/(^|\/)([^/]+)\/(?:\2\/)?_git\/\2$/, '$1_git/$2');
}
