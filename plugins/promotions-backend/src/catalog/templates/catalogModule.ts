import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { catalogProcessingExtensionPoint } from '../../alpha';
import { TemplateProcessor } from './TemplateProcessor';

/** Timeout of the catalog's requests to Promotions. */
const TIMEOUT_MS = 3_000;

/**
 * Catalog module that annotates the entities that use a pipeline template, so
 * that they show the tab and the card, and match the _Has a pipeline_ filter.
 *
 * @public
 */
export const catalogModulePipelineTemplates = createBackendModule({
  pluginId: 'catalog',
  moduleId: 'promotions-templates',
  register(reg) {
    reg.registerInit({
      deps: {
        auth: coreServices.auth,
        discovery: coreServices.discovery,
        logger: coreServices.logger,
        processing: catalogProcessingExtensionPoint,
      },
      async init({ auth, discovery, logger, processing }) {
        const client = new PromotionsClient({
          discoveryApi: discovery,
          fetchApi: {
            fetch: (url, init) =>
              fetch(url, { ...init, signal: AbortSignal.timeout(TIMEOUT_MS) }),
          },
          token: async () => {
            const { token } = await auth.getPluginRequestToken({
              onBehalfOf: await auth.getOwnServiceCredentials(),
              targetPluginId: 'promotions',
            });
            return token;
          },
        });
        processing.addProcessor(new TemplateProcessor(client, logger));
      },
    });
  },
});
