import { createBackend } from '@backstage/backend-defaults';
import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import { catalogModulePipelineTemplates } from '@promotions/backstage-plugin-promotions-backend';
import {
  PromotionsClient,
  signalsChannel,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionsExtensionPoint,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { provideService } from '@promotions/testkit/backend';
import { quickRootLogger } from '@promotions/testkit/logger';
import { setTimeout as sleep } from 'node:timers/promises';

const MAX_SIGNAL_WAIT_MS = 2_000;

/** The users who act in the stories. Mocked users have no groups, so each needs the roles by name. */
const ACTORS = ['ada', 'ben', 'wanda', 'rita', 'rolf', 'sam', 'pia'].map(
  name => `user:default/${name}`,
);

export type HistoryBackend = Awaited<ReturnType<typeof startBackend>>;

/**
 * Starts the catalog, Kubernetes and Promotions with the demo's configuration and
 * databases. Authentication is mocked, because tokens would expire whenever the
 * clock skips ahead.
 */
export async function startBackend(port: number) {
  Object.assign(process.env, {
    APP_CONFIG_backend_listen_host: '127.0.0.1',
    APP_CONFIG_backend_listen_port: String(port),
    APP_CONFIG_permission_enabled: 'false',
    APP_CONFIG_permission_promotions: JSON.stringify({
      admins: ACTORS,
      releaseManagers: ACTORS,
    }),
    APP_CONFIG_events_useEventBus: 'never',
    // They would be weeks old when a user reads them.
    APP_CONFIG_promotions_notifications_enabled: 'false',
    // Timers do not notice when the clock skips ahead.
    APP_CONFIG_promotions_limits_poll: '500ms',
    // The stories trigger these when needed.
    APP_CONFIG_promotions_discovery_interval_seconds: '600',
    APP_CONFIG_catalog_processingInterval_seconds: '90',
    APP_CONFIG_promotions_git_pullRequests_interval_seconds: '1',
  });
  const scheduler = mockServices.scheduler();
  const listeners = new Map<string, () => void>();
  let extensionPoint: PromotionsExtensionPoint | undefined;
  const backend = createBackend();
  for (const feature of [
    // Silent by default, because the stories fail on purpose.
    process.env.LOG_LEVEL ? quickRootLogger : mockServices.rootLogger.factory(),
    provideService(coreServices.scheduler, scheduler),
    provideService(signalsServiceRef, {
      publish: async ({ channel }) => listeners.get(channel)?.(),
    }),
    mockServices.auth.factory(),
    mockServices.httpAuth.factory(),
    mockServices.userInfo.factory(),
    import('@backstage/plugin-catalog-backend'),
    import('@backstage/plugin-kubernetes-backend'),
    catalogModulePipelineTemplates,
    import('@promotions/backstage-plugin-promotions-backend'),
    import('@promotions/backstage-plugin-promotions-backend-module-git'),
    import('@promotions/backstage-plugin-promotions-backend-module-github'),
    import('@promotions/backstage-plugin-promotions-backend-module-kubernetes'),
    import('@promotions/backstage-plugin-promotions-backend-module-oci'),
    createBackendModule({
      pluginId: 'promotions',
      moduleId: 'demo-history',
      register: reg =>
        reg.registerInit({
          deps: {
            promotions: promotionsExtensionPoint,
            database: coreServices.database,
            lifecycle: coreServices.lifecycle,
          },
          init: async ({ promotions, database, lifecycle }) => {
            extensionPoint = promotions;
            // Syncing each commit to disk is slow, and an interrupted
            // simulation starts over anyway.
            lifecycle.addStartupHook(async () => {
              const knex = await database.getClient();
              await knex.raw('pragma synchronous = off');
            });
          },
        }),
    }),
  ]) {
    backend.add(feature);
  }
  await backend.start();

  const baseUrl = `http://127.0.0.1:${port}/api/promotions`;
  return {
    /** The API client of `user:default/<name>`. */
    as: (name: string) =>
      new PromotionsClient({
        discoveryApi: { getBaseUrl: async () => baseUrl },
        token: mockCredentials.user.token(`user:default/${name}`),
      }),
    async readDocuments() {
      await scheduler.triggerTask('read-documents');
      await scheduler.triggerTask('roll-out-templates');
      await scheduler.triggerTask('generate-pipelines');
    },
    /** Resolves at the pipeline's next signal. Polling instead would take most of the CPU. */
    changed: (pipelineId: string) =>
      new Promise<void>(resolve => {
        listeners.set(signalsChannel(pipelineId), resolve);
        sleep(MAX_SIGNAL_WAIT_MS).then(resolve);
      }),
    /** Polls the component's subscription, as a webhook would. */
    discover: async (component: string) =>
      extensionPoint?.discoverNow?.(({ config }) =>
        JSON.stringify(config).includes(`/${component}`),
      ),
    stop: () => backend.stop(),
  };
}
