import { Registry } from '@promotions/backstage-plugin-promotions-backend/internal';
import { createTestApi } from '@promotions/testkit/api';
import { TestDatabase } from '@promotions/testkit/databases';
import knexFactory, { Knex } from 'knex';
import { ROOT } from '../../docs/lib/pages';
import { GROUPS, openStored, restore, Stored } from '../lib/stored';
import { readAnswers } from './answers';
import {
  addBaseline,
  addRejections,
  addRules,
  addUnfinishedWork,
  ENTITIES,
  startPromotion,
} from './scenario';

/** Tables of SQLite, Knex and Backstage's services. */
const FOREIGN_TABLE = /^(sqlite|knex|backstage)_/;

/**
 * Combines a demo's data with the scenario in memory, and records the rows and
 * the API's responses.
 */
export async function recordStored(
  demoDatabase: string,
  registry: Registry,
): Promise<Stored> {
  const database = open(':memory:');
  // First, so that the worker does not find the demo's work.
  const promotion = await startPromotion(database, registry);
  const demo = await readTables(open(demoDatabase).knex);
  const { migrations } = await readTables(database.knex);
  if (migrations.some(name => !demo.migrations.includes(name))) {
    throw new Error('The demo has an older schema. Run npm start first.');
  }
  await restore(database.knex, { migrations: [], rows: portable(demo.rows) });

  const api = await createTestApi(database, {
    pipeline: null,
    entities: ENTITIES,
  });
  api.state.now = new Date();
  // Publishing a template checks its steps and subscriptions.
  const kinds = api.access.registry as Registry;
  kinds.addStepRunner(...registry.steps.values());
  kinds.addFreightSource(...registry.freightSources.values());
  await addRules(api);
  await addBaseline(api, promotion);
  await addRejections(api, promotion);
  await addUnfinishedWork(api, promotion);
  // Brings the rows of the fleet up to date.
  await api.call('get', '/fleet/matrix').expect(200);

  const now = api.state.now.toISOString();
  const data = { ...(await readTables(database.knex)), now };
  // Reads from restored rows, as the test does.
  const reader = await openStored(open(':memory:'), data, GROUPS);
  return { ...data, said: await readAnswers(reader, data) };
}

async function readTables(
  knex: Knex,
): Promise<Pick<Stored, 'migrations' | 'rows'>> {
  const tables: string[] = await knex('sqlite_master')
    .where({ type: 'table' })
    .pluck('name');
  const rows: Stored['rows'] = {};
  for (const table of tables.filter(name => !FOREIGN_TABLE.test(name))) {
    // The ID of a worker contains the host name.
    rows[table] = (await knex(table)).map(row =>
      row.lease_worker ? { ...row, lease_worker: 'worker-1' } : row,
    );
  }
  const migrations = await knex('knex_migrations').orderBy('id').pluck('name');
  return { migrations, rows };
}

/** The demo's catalog locations contain the path of the checkout. */
function portable(rows: Stored['rows']): Stored['rows'] {
  return JSON.parse(JSON.stringify(rows).split(`${ROOT}/`).join('/checkout/'));
}

function open(filename: string): TestDatabase {
  const knex = knexFactory({
    client: 'better-sqlite3',
    connection: { filename },
    useNullAsDefault: true,
  });
  return {
    client: 'better-sqlite3',
    knex,
    database: { getClient: async () => knex },
    replica: () => Promise.reject(new Error('SQLite has no replicas.')),
  };
}
