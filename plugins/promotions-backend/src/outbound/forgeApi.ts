import { ScmIntegrationRegistry } from '@backstage/integration';

/**
 * Where the API of the forge lies that has a repository, as administrators
 * have configured it, or as it is known of the forge.
 */
export function forgeApi(
  repository: URL,
  integrations: ScmIntegrationRegistry,
): URL | undefined {
  const integration = integrations.byUrl(repository.href);
  const { apiBaseUrl } = (
    integration && 'config' in integration ? integration.config : {}
  ) as { apiBaseUrl?: unknown };
  return typeof apiBaseUrl === 'string' && URL.canParse(apiBaseUrl)
    ? new URL(apiBaseUrl)
    : undefined;
}

/** Whether an address is that of the API, or lies below it. */
export function isBelow(api: URL, url: URL): boolean {
  const base = api.pathname.replace(/\/+$/, '');
  return (
    url.origin === api.origin &&
    (url.pathname === base || url.pathname.startsWith(`${base}/`)) &&
    // Names of projects and branches have encoded slashes. Some servers decode
    // them before they resolve dots, so no dots may stand alone between them.
    !/%(2e|5c)|(\/|%2f)\.\.?($|[/;]|%2f|%3b)/i.test(
      url.pathname.slice(base.length),
    )
  );
}
