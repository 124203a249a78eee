/**
 * What people call a git repository: `team/orders` of
 * `https://git.example.com:8443/team/orders.git`. Where it lies is in the log
 * and in the document.
 *
 * @public
 */
export function repositoryName(url: string): string {
  const address = url.replace(/^[\w.-]+@([\w.-]+):/, 'ssh://$1/');
  if (!URL.canParse(address)) {
    return url;
  }
  const { host, pathname } = new URL(address);
  return pathname.replace(/^\/+|(\.git)?\/*$/g, '') || host;
}
