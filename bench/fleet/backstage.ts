import { databaseServiceFactory } from '@backstage/backend-defaults/database';
import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import catalogPlugin from '@backstage/plugin-catalog-backend';
import { startBackend } from '@promotions/testkit/backend';
import { Knex } from 'knex';
import { backstageConfig } from '../engine/Backend';
import { BenchDatabase } from '../engine/databases';

/** Starts the real catalog and the plugin, and exposes the catalog's database. */
export async function startBackstage(database: BenchDatabase) {
  const clients: Knex[] = [];
  // Seeded entities have no source, so no scheduled task may run: it would remove them.
  const backend = await startBackend({
    entities: false,
    config: backstageConfig(database, 0),
    features: [
      databaseServiceFactory,
      catalogPlugin,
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
