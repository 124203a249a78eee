import { createForgeModule } from '@promotions/backstage-plugin-promotions-node/internal';
import { BitbucketCloud } from './BitbucketCloud';

/**
 * Adds pull requests, build statuses and webhooks for Bitbucket Cloud.
 * Requires the git module.
 *
 * @public
 */
export const promotionsModuleBitbucketCloud = createForgeModule(
  'bitbucket-cloud',
  integrations => {
    const forge = new BitbucketCloud(integrations.bitbucketCloud);
    return { requests: forge, forge };
  },
);
