/** `auth.docker.io` serves `docker.io`, and `gitlab.com` `registry.gitlab.com`. */
export function servesRegistry(url: URL, { origin, hostname }: URL): boolean {
  const above = hostname.replace(/^[^.]*\.(?=.*\.)/, '');
  return (
    url.origin === origin ||
    (url.protocol === 'https:' &&
      (url.hostname === above || `.${url.hostname}`.endsWith(`.${hostname}`)))
  );
}
