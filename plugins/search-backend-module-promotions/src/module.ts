import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { searchIndexRegistryExtensionPoint } from '@backstage/plugin-search-backend-node/alpha';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { PromotionsCollatorFactory } from './PromotionsCollatorFactory';
import { readOptions } from './options';
import { installDocumentAuthorization } from './visibility';

/**
 * Adds pipelines, stages and versions to the search index.
 *
 * @public
 */
export const searchModulePromotions = createBackendModule({
  pluginId: 'search',
  moduleId: 'promotions-collator',
  register(reg) {
    reg.registerInit({
      deps: {
        auth: coreServices.auth,
        config: coreServices.rootConfig,
        discovery: coreServices.discovery,
        permissions: coreServices.permissions,
        registry: searchIndexRegistryExtensionPoint,
        scheduler: coreServices.scheduler,
      },
      async init({
        auth,
        config,
        discovery,
        permissions,
        registry,
        scheduler,
      }) {
        const { schedule, locationTemplate } = readOptions(config);
        installDocumentAuthorization(permissions);
        const client = new PromotionsClient({
          discoveryApi: discovery,
          token: async () => {
            const { token } = await auth.getPluginRequestToken({
              onBehalfOf: await auth.getOwnServiceCredentials(),
              targetPluginId: 'promotions',
            });
            return token;
          },
        });
        registry.addCollator({
          schedule: scheduler.createScheduledTaskRunner(schedule),
          factory: new PromotionsCollatorFactory(client, locationTemplate),
        });
      },
    });
  },
});
