import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { catalogProcessingExtensionPoint } from '../../alpha';
import { TemplateProcessor } from './TemplateProcessor';

/** The catalog waits no longer for Promotions. */
const TIMEOUT_MS = 3_000;

/**
 * Marks the entities that use a pipeline template in the catalog, so that they
 * have the tab and the card, and the filter _Has a pipeline_ finds them.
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
