import { createForgeModule } from '@promotions/backstage-plugin-promotions-node/internal';
import { AzureDevOps } from './AzureDevOps';

/**
 * Adds pull requests, build statuses and webhooks for Azure DevOps.
 * Requires the git module.
 *
 * @public
 */
export const promotionsModuleAzure = createForgeModule(
  'azure',
  integrations => {
    const forge = new AzureDevOps(integrations.azure);
    return { requests: forge, forge };
  },
);
