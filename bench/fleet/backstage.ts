import { databaseServiceFactory } from '@backstage/backend-defaults/database';
import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { JsonObject } from '@backstage/types';
import { Knex } from 'knex';
import { backstageConfig } from '../engine/Backend';
import { BenchDatabase } from '../engine/databases';

/** The real catalog and the plugin, with the catalog's connection. */
export async function startBackstage(database: BenchDatabase) {
  const clients: Knex[] = [];
  const backend = await startTestBackend({
    features: [
      mockServices.rootConfig.factory({
        data: backstageConfig(database, 0) as JsonObject,
      }),
      // Seeded entities have no source: tasks would remove them and their pipelines.
      mockServices.scheduler.factory({ skipTaskRunOnStartup: true }),
      databaseServiceFactory,
      import('@backstage/plugin-catalog-backend'),
      import('@promotions/backstage-plugin-promotions-backend'),
      createBackendModule({
        pluginId: 'catalog',
        moduleId: 'bench',
        register: reg =>
          reg.registerInit({
            deps: { service: coreServices.database },
            async init({ service }) {
              clients.push(await service.getClient());
            },
          }),
      }),
    ],
  });
  return {
    base: `http://127.0.0.1:${backend.server.port()}/api`,
    catalog: clients[0],
    stop: () => backend.stop(),
  };
}
