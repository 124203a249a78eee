/*
 * The backend that others are compared with: a plugin with the same services
 * that does nothing.
 */
import { createBackend } from '@backstage/backend-defaults';
import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { quickRootLogger } from '@promotions/testkit/logger';
import type { Ask, Reply } from '../engine/process';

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

function reply(answer: Reply) {
  process.send?.(answer);
}

process.on('message', (ask: Ask) => {
  if (ask === 'memory') {
    const { user, system } = process.cpuUsage();
    const { rss } = process.memoryUsage();
    reply({ ask, rss, cpuMs: (user + system) / 1e3 });
  }
});
process.on('disconnect', () => process.exit(1));

async function start() {
  const backend = createBackend();
  backend.add(quickRootLogger);
  backend.add(idle);
  await backend.start();
  reply({ ask: 'ready' });
}

start().catch(error => {
  process.stderr.write(`${error.stack}\n`);
  process.exit(1);
});
