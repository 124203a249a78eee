import { createForgeModule } from '@promotions/backstage-plugin-promotions-node/internal';
import { BitbucketServer } from './BitbucketServer';

/**
 * Adds pull requests, build statuses and webhooks for Bitbucket Data Center.
 * Requires the git module.
 *
 * @public
 */
export const promotionsModuleBitbucketServer = createForgeModule(
  'bitbucket-server',
  integrations => {
    const forge = new BitbucketServer(integrations.bitbucketServer);
    return { requests: forge, forge };
  },
);
