/*
 * Assigns the demo's template to all components, rolls out a new version and
 * rolls it back, while a client creates freight. The limit is one minute for
 * 10,000 components.
 *
 *   yarn bench templates [components] [sqlite|postgres]
 */
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '@promotions/testkit/net';
import { Backend } from './engine/Backend';
import { BenchDatabase, postgres, sqlite } from './engine/databases';

const COMPONENTS = Number(process.argv[2] ?? 10_000);
const LIMIT_MS = (60_000 * COMPONENTS) / 10_000;
const TIMEOUT_MS = 600_000;
const TOKEN = randomUUID();
const assign = { kind: 'Component' };

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

function start(database: BenchDatabase, port: number): Promise<Backend> {
  process.env.COMPONENTS = String(COMPONENTS);
  process.env.APP_CONFIG_backend_auth_externalAccess = JSON.stringify([
    {
      type: 'static',
      options: { token: TOKEN, subject: 'bench' },
      accessRestrictions: [
        {
          plugin: 'promotions',
          permission: [
            'promotions.pipeline.read',
            'promotions.stage.read',
            'promotions.freight.create',
            'promotions.template.manage',
          ],
        },
      ],
    },
  ]);
  const documents = [1, 2].map(version =>
    fs.readFileSync(
      path.join(__dirname, `templates/service-${version}.yaml`),
      'utf8',
    ),
  );
  const environments = ['development', 'staging', 'production'].map(name => ({
    name,
  }));
  return Backend.start(
    database,
    { templates: { documents }, environments },
    port,
    path.join(__dirname, 'templates/process.ts'),
  );
}

async function measure(database: BenchDatabase): Promise<void> {
  const [port] = await freePorts(1);
  const backend = await start(database, port);
  const knex = database.connect();
  const client = new PromotionsClient({
    discoveryApi: {
      getBaseUrl: async () => `http://127.0.0.1:${port}/api/promotions`,
    },
    token: async () => TOKEN,
  });
  const log = (text: string) => console.log(`${database.name}: ${text}`);
  const usesVersion = async (version: number, components = COMPONENTS) => {
    const [{ n }] = await knex('template_uses')
      .where({ in_force: `service@${version}` })
      .count({ n: '*' });
    return Number(n) === components;
  };
  const isIdle = async (except = '') =>
    !(await knex('pipelines')
      .whereNull('archived_at')
      .whereNot({ id: except })
      .where('wake_at', '<=', Date.now() + TIMEOUT_MS)
      .first('id'));
  try {
    await until(async () => (await usesVersion(1, 1)) && isIdle());
    await until(async () => !(await knex('outbox').first('id')));
    const { id } = await knex('pipelines').first('id');
    for (const [action, version] of [
      ['assigned', 1],
      ['rolled out', 2],
      ['rolled back', 1],
    ] as const) {
      const latencies: number[] = [];
      let lag = 0;
      const before = await backend.send('memory');
      await client.setTemplateRollout('service', { version, assign });
      const createFreight = async () => {
        const requestedAt = Date.now();
        await client.createFreight(id, {
          artifacts: [
            { kind: 'generic', name: 'app', version: String(requestedAt) },
          ],
        });
        latencies.push(Date.now() - requestedAt);
        const oldest = await knex('outbox')
          .where({ pipeline_id: id, is_quiet: false })
          .orderBy('id')
          .first('created_at');
        lag = Math.max(
          lag,
          oldest ? Date.now() - Number(oldest.created_at) : 0,
        );
      };
      const rolloutMs = await until(() =>
        createFreight().then(() => usesVersion(version)),
      );
      const { cpuMs } = await backend.send('memory');
      const catchUpMs = await until(() =>
        createFreight().then(() => isIdle(id)),
      );
      latencies.sort((a, b) => a - b);
      log(
        `${COMPONENTS} ${action} in ${seconds(rolloutMs)}, ${(
          rolloutMs / LIMIT_MS
        ).toFixed(2)} of the limit (CPU: ${seconds(cpuMs - before.cpuMs)})`,
      );
      log(
        `  the engine caught up ${seconds(
          catchUpMs,
        )} later; creating freight took ${
          latencies[latencies.length >> 1]
        } ms, at most ${latencies.at(-1)} ms`,
      );
      log(`  its event was published within ${seconds(lag)}`);
    }
    const requestedAt = Date.now();
    const { counts } = await client.previewTemplateRollout('service', {
      version: 2,
      assign,
    });
    log(
      `preview of ${counts.changed} changes in ${seconds(
        Date.now() - requestedAt,
      )}`,
    );
  } finally {
    await backend.stop();
    await knex.destroy();
  }
}

/** @returns the elapsed milliseconds */
async function until(condition: () => Promise<boolean>): Promise<number> {
  const startedAt = Date.now();
  while (!(await condition())) {
    if (Date.now() - startedAt > TIMEOUT_MS) {
      throw new Error(`The rollout did not end within ${seconds(TIMEOUT_MS)}.`);
    }
    await sleep(500);
  }
  return Date.now() - startedAt;
}

async function main() {
  for (const [name, create] of Object.entries({ sqlite, postgres })) {
    if (name === (process.argv[3] ?? name)) {
      const database = await create();
      await measure(database).finally(() => database.remove());
    }
  }
}

main().catch(error => {
  console.error(error);
  process.exit(1);
});
