/*
 * The demo's template is assigned to all components, a new version goes out, and
 * is taken back, while somebody creates freight. The limit is a minute for 10,000.
 *
 *   yarn bench:templates [components] [sqlite|postgres]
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
const GIVE_UP_MS = 600_000;
const TOKEN = randomUUID();
const assign = { kind: 'Component' };

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

function start(database: BenchDatabase, port: number): Promise<Backend> {
  process.env.COMPONENTS = String(COMPONENTS);
  process.env.APP_CONFIG_backend_auth_externalAccess = JSON.stringify([
    { type: 'static', options: { token: TOKEN, subject: 'bench' } },
  ]);
  const documents = [1, 2].map(version =>
    fs.readFileSync(
      path.join(__dirname, `../demo/templates/service-${version}.yaml`),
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
  const say = (text: string) => console.log(`${database.name}: ${text}`);
  const isOn = async (version: number, components = COMPONENTS) => {
    const [{ n }] = await knex('template_uses')
      .where({ in_force: `service@${version}` })
      .count({ n: '*' });
    return Number(n) === components;
  };
  const isAtRest = async (except = '') =>
    !(await knex('pipelines')
      .whereNull('archived_at')
      .whereNot({ id: except })
      .where('wake_at', '<=', Date.now() + GIVE_UP_MS)
      .first('id'));
  try {
    await until(async () => (await isOn(1, 1)) && isAtRest());
    await until(async () => !(await knex('outbox').first('id')));
    const { id } = await knex('pipelines').first('id');
    for (const [what, version] of [
      ['assigned', 1],
      ['out', 2],
      ['back', 1],
    ] as const) {
      const answers: number[] = [];
      let lag = 0;
      const before = await backend.ask('memory');
      await client.setTemplateRollout('service', { version, assign });
      const createFreight = async () => {
        const asked = Date.now();
        await client.createFreight(id, {
          artifacts: [{ kind: 'generic', name: 'app', version: String(asked) }],
        });
        answers.push(Date.now() - asked);
        const oldest = await knex('outbox')
          .where({ pipeline_id: id, is_quiet: false })
          .orderBy('id')
          .first('created_at');
        lag = Math.max(
          lag,
          oldest ? Date.now() - Number(oldest.created_at) : 0,
        );
      };
      const wave = await until(() => createFreight().then(() => isOn(version)));
      const { cpuMs } = await backend.ask('memory');
      const behind = await until(() =>
        createFreight().then(() => isAtRest(id)),
      );
      answers.sort((a, b) => a - b);
      say(
        `${COMPONENTS} ${what} in ${seconds(wave)}, ${(wave / LIMIT_MS).toFixed(
          2,
        )} of the limit (processor: ${seconds(cpuMs - before.cpuMs)})`,
      );
      say(
        `  the engine caught up ${seconds(
          behind,
        )} later; creating freight took ${
          answers[answers.length >> 1]
        } ms, at most ${answers.at(-1)} ms`,
      );
      say(`  its event waited ${seconds(lag)} at most to be sent`);
    }
    const asked = Date.now();
    const { counts } = await client.previewTemplateRollout('service', {
      version: 2,
      assign,
    });
    say(
      `preview of ${counts.changed} changes in ${seconds(Date.now() - asked)}`,
    );
  } finally {
    await backend.stop();
    await knex.destroy();
  }
}

/** @returns how many milliseconds it took */
async function until(isSo: () => Promise<boolean>): Promise<number> {
  const begun = Date.now();
  while (!(await isSo())) {
    if (Date.now() - begun > GIVE_UP_MS) {
      throw new Error(`The wave did not end within ${seconds(GIVE_UP_MS)}.`);
    }
    await sleep(500);
  }
  return Date.now() - begun;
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
