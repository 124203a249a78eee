/*
 * The baseline backend: a plugin that uses the same services and does nothing.
 */
import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { runBackendProcess } from '../lib/productionBackend';

const idle = createBackendPlugin({
  pluginId: 'promotions',
  register(reg) {
    reg.registerInit({
      deps: {
        database: coreServices.database,
        httpRouter: coreServices.httpRouter,
        reader: coreServices.urlReader,
        scheduler: coreServices.scheduler,
      },
      async init({ database, scheduler }) {
        const knex = await database.getClient();
        await knex.raw('select 1');
        await scheduler.getScheduledTasks();
      },
    });
  },
});

runBackendProcess([idle]);
