import { OutboundRequest } from '@promotions/backstage-plugin-promotions-node';
import { Permission, Permissions } from './permissions';
import { parseHttpUrl } from './urls';

/** By the grant of the repository where the host serves it, else by its own. */
export function hostPermission(
  permissions: Pick<Permissions, 'repository' | 'url'>,
  text: string,
  registry: OutboundRequest['registry'],
): Permission {
  if (!registry) {
    return permissions.url(text);
  }
  const granted = permissions.repository(registry.repository);
  if ('refusal' in granted) {
    return granted;
  }
  const url = parseHttpUrl(text);
  return servesRegistry(url, granted.url)
    ? { url, rules: granted.rules }
    : permissions.url(text);
}

/** `auth.docker.io` serves `docker.io`, and `gitlab.com` `registry.gitlab.com`. */
export function servesRegistry(url: URL, { origin, hostname }: URL): boolean {
  const above = hostname.replace(/^[^.]*\.(?=.*\.)/, '');
  return (
    url.origin === origin ||
    (url.protocol === 'https:' &&
      (url.hostname === above || `.${url.hostname}`.endsWith(`.${hostname}`)))
  );
}
