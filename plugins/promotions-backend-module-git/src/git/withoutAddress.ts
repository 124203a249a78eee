import { repositoryName } from '@promotions/backstage-plugin-promotions-common';

/**
 * Replaces the repository URL in git output with the repository name, and
 * removes the host.
 */
export function withoutAddress(text: string, url: string): string {
  const { hostname, port } = new URL(url);
  return text
    .replaceAll(url, repositoryName(url))
    .replaceAll(` to ${hostname} port ${port}`, '')
    .replaceAll(`resolve host: ${hostname}`, 'resolve its host');
}
