import { createApiRef, useApiHolder } from '@backstage/core-plugin-api';

/**
 * Backstage's `scmIntegrationsApiRef`, by its id: its package would bring a
 * second copy of the core packages into older apps.
 */
const integrationsRef = createApiRef<{
  byUrl(url: string): { type: string } | undefined;
}>({ id: 'integration.scmintegrations' });

/** Type of the integration that the app has for a repository, if it has any. */
export function useForge(repository: string): string | undefined {
  return useApiHolder().get(integrationsRef)?.byUrl(repository)?.type;
}
