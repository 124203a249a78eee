/*
 * Prints the number of tasks per second of Backstage's scaffolder. Each has
 * three no-op steps, like the promotions of `rate.ts`.
 */
import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import scaffolderPlugin from '@backstage/plugin-scaffolder-backend';
import {
  createTemplateAction,
  scaffolderActionsExtensionPoint,
} from '@backstage/plugin-scaffolder-node';
import { Knex } from 'knex';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '@promotions/testkit/net';
import { backstageConfig } from '../engine/Backend';
import { postgres, sqlite } from '../engine/databases';
import { startProductionBackend } from '../lib/productionBackend';
import { run } from '../lib/run';

const [kind, count = '200'] = process.argv.slice(2);

const WARM_UP_COUNT = 50;

const template = {
  apiVersion: 'scaffolder.backstage.io/v1beta3',
  kind: 'Template',
  metadata: { name: 'bench' },
  spec: {
    type: 'service',
    steps: ['one', 'two', 'three'].map(id => ({ id, action: 'bench:nothing' })),
  },
};

/** Inserts tasks directly into the table, so that all are due at once. */
async function measure(
  knex: Knex,
  submit: () => Promise<void>,
): Promise<number> {
  const ended = async () => {
    const [{ total }] = await knex('tasks')
      .where({ status: 'completed' })
      .count({ total: '*' });
    return Number(total);
  };
  const until = async (total: number) => {
    while ((await ended()) < total) {
      await sleep(100);
    }
  };
  await submit();
  await until(1);
  const [first] = await knex('tasks');
  const rateOf = async (tasks: number): Promise<number> => {
    const before = await ended();
    for (let n = 1; n < tasks; n++) {
      const task = { ...first, id: randomUUID(), status: 'open' };
      await knex('tasks').insert(task);
    }
    const start = performance.now();
    // Submitting one task wakes the worker, which then finds the others.
    await submit();
    await until(before + tasks);
    return (tasks / (performance.now() - start)) * 1000;
  };
  await rateOf(WARM_UP_COUNT);
  return rateOf(Number(count));
}

function benchModule(onStarted: (rate: Promise<number>) => void) {
  return createBackendModule({
    pluginId: 'scaffolder',
    moduleId: 'bench',
    register(reg) {
      reg.registerInit({
        deps: {
          actions: scaffolderActionsExtensionPoint,
          auth: coreServices.auth,
          database: coreServices.database,
          discovery: coreServices.discovery,
          lifecycle: coreServices.rootLifecycle,
        },
        async init({ actions, auth, database, discovery, lifecycle }) {
          actions.addActions(
            createTemplateAction({
              id: 'bench:nothing',
              description: 'Does nothing',
              handler: async () => {},
            }),
          );
          const submit = async () => {
            const { token } = await auth.getPluginRequestToken({
              onBehalfOf: await auth.getOwnServiceCredentials(),
              targetPluginId: 'scaffolder',
            });
            const baseUrl = await discovery.getBaseUrl('scaffolder');
            const response = await fetch(`${baseUrl}/v2/tasks`, {
              method: 'POST',
              headers: {
                authorization: `Bearer ${token}`,
                'content-type': 'application/json',
              },
              body: JSON.stringify({
                templateRef: 'template:default/bench',
                values: {},
              }),
            });
            if (!response.ok) {
              throw new Error(await response.text());
            }
          };
          lifecycle.addStartupHook(async () =>
            onStarted(database.getClient().then(knex => measure(knex, submit))),
          );
        },
      });
    },
  });
}

async function main() {
  const database = await { sqlite, postgres }[kind as 'sqlite' | 'postgres']();
  const [port] = await freePorts(1);
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'promotions-bench-'));
  const config = path.join(directory, 'config.json');
  fs.writeFileSync(config, JSON.stringify(backstageConfig(database, port)));
  process.argv.push('--config', config);
  const rate = new Promise<number>((resolve, reject) => {
    startProductionBackend([
      catalogServiceMock.factory({ entities: [template] }),
      scaffolderPlugin,
      benchModule(resolve),
    ]).catch(reject);
  });
  process.stdout.write(`${await rate}\n`);
  fs.rmSync(directory, { recursive: true, force: true });
  if (database.name === 'SQLite') {
    // PostgreSQL stops with this process, because the backend still uses it.
    await database.remove();
  }
}

run(main);
