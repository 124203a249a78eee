import { BackendFeature } from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { JsonObject } from '@backstage/types';
import {
  createRegistry,
  Registry,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';

/**
 * Initializes modules without the plugin, and returns a registry with only
 * their steps, sources and forges.
 */
export async function registerModules(
  modules: BackendFeature[],
  config: object = {},
): Promise<Registry> {
  const registry = createRegistry();
  const backend = await startTestBackend({
    extensionPoints: [[promotionsExtensionPoint, registry]],
    features: [
      ...modules,
      mockServices.rootConfig.factory({ data: config as JsonObject }),
    ],
  });
  await backend.stop();
  return registry;
}
