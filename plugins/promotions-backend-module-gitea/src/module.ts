import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { ScmIntegrations } from '@backstage/integration';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import {
  ForgeCall,
  promotionsExtensionPoint,
  pullRequestsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import {
  assertSameVersion,
  readWebhookSecrets,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { GiteaApi } from './GiteaApi';
import { GiteaPullRequests } from './GiteaPullRequests';
import { readStatuses, statusReports } from './statuses';
import {
  createWebhookRouter,
  SECRETS_KEY,
  WEBHOOK_PATH,
  webhooks,
} from './webhooks';

/**
 * Adds pull requests, commit statuses and webhooks for Gitea and Forgejo.
 * Requires the git module.
 *
 * @public
 */
export const promotionsModuleGitea = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'gitea',
  register(reg) {
    assertSameVersion();
    reg.registerInit({
      deps: {
        config: coreServices.rootConfig,
        events: eventsServiceRef,
        httpRouter: coreServices.httpRouter,
        promotions: promotionsExtensionPoint,
        pullRequests: pullRequestsExtensionPoint,
      },
      async init({ config, events, httpRouter, promotions, pullRequests }) {
        const options = {
          integrations: ScmIntegrations.fromConfig(config),
          now: () => new Date(),
        };
        const apiFor = (call: ForgeCall) => GiteaApi.of(call, options);
        const requests = new GiteaPullRequests(options);
        pullRequests.addProvider(requests);
        promotions.addForge?.({
          name: requests.name,
          handles: url => requests.handles(url),
          statuses: async (call, ref) => readStatuses(apiFor(call), ref),
          deployments: statusReports(apiFor),
          webhooks,
        });
        const secrets = readWebhookSecrets(config, SECRETS_KEY);
        httpRouter.use(createWebhookRouter(secrets, events));
        httpRouter.addAuthPolicy({
          path: WEBHOOK_PATH,
          allow: 'unauthenticated',
        });
      },
    });
  },
});
