import { ScmIntegrationRegistry } from '@backstage/integration';
import {
  azureRepository,
  bitbucketServerBaseUrl,
} from '@promotions/backstage-plugin-promotions-node/internal';

/**
 * The API base URL of the repository's forge, from the integration's
 * configuration or its default.
 */
export function forgeApi(
  repository: URL,
  integrations: ScmIntegrationRegistry,
): URL | undefined {
  // A Gitea integration has no `apiBaseUrl`.
  const gitea = integrations.gitea.byUrl(repository.href);
  if (gitea) {
    return new URL(`${gitea.config.baseUrl}/api/v1`);
  }
  if (integrations.azure.byUrl(repository.href)) {
    const azure = azureRepository(repository);
    return azure && new URL(`${azure.projectUrl}/_apis`);
  }
  // Build statuses and rebases are served next to `/rest/api`, not below it.
  const server = integrations.bitbucketServer.byUrl(repository.href);
  if (server) {
    const rest = `${bitbucketServerBaseUrl(server.config)}/rest`;
    return URL.canParse(rest) ? new URL(rest) : undefined;
  }
  const integration = integrations.byUrl(repository.href);
  const { apiBaseUrl } = (
    integration && 'config' in integration ? integration.config : {}
  ) as { apiBaseUrl?: unknown };
  return typeof apiBaseUrl === 'string' && URL.canParse(apiBaseUrl)
    ? new URL(apiBaseUrl)
    : undefined;
}

/** Whether the URL is the API base URL or below it. */
export function isBelow(api: URL, url: URL): boolean {
  const base = api.pathname.replace(/\/+$/, '');
  return (
    url.origin === api.origin &&
    (url.pathname === base || url.pathname.startsWith(`${base}/`)) &&
    // Project and branch names contain encoded slashes. Some servers decode
    // them before resolving dot segments, so reject dot segments between them.
    !/%(2e|5c)|(\/|%2f)\.\.?($|[/;]|%2f|%3b)/i.test(
      url.pathname.slice(base.length),
    )
  );
}

/** GitHub Enterprise Server serves GraphQL next to `/api/v3`, not below it. */
export function isGraphqlOf(api: URL, url: URL): boolean {
  const base = /^(.*\/api)\/v3\/*$/.exec(api.href)?.[1];
  return base !== undefined && url.href === `${base}/graphql`;
}
