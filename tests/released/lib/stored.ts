import { Entity, parseEntityRef } from '@backstage/catalog-model';
import { Knex } from 'knex';
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { component, createTestApi, TestApi } from '@promotions/testkit/api';
import { TestDatabase } from '@promotions/testkit/databases';
import {
  migrationsDirectory,
  upgradeStoredData,
} from '@promotions/backstage-plugin-promotions-backend/internal';

const FOLDER = path.resolve(__dirname, '..');
const CODE_FOLDERS = ['lib', 'record'];
/** Tables that a migration fills. The recorded rows replace those rows. */
const SEEDED_TABLES = ['change_log_configuration'];

/** The state of a request is evaluated when it is read, so it needs its approvers. */
export const GROUPS = Object.entries({
  'release-managers': ['rita', 'rolf'],
  'team-reports': ['ada', 'rita'],
}).map(([name, members]) => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Group',
  metadata: { name, namespace: 'default' },
  relations: members.map(member => ({
    type: 'hasMember',
    targetRef: `user:default/${member}`,
  })),
}));

/** The data of a release, and its API's responses for that data. */
export interface Stored {
  /** File names of the release's migrations, in order. */
  migrations: string[];
  /** Time at which the responses were recorded. */
  now: string;
  /** Rows by table, in the order in which the tables were created. */
  rows: Record<string, Array<Record<string, unknown>>>;
  /** Responses, without the fields that are computed for each request. */
  said: Array<{ path: string; answer: unknown }>;
}

/** Stored data with an open pull request and a waiting request, which the demo lacks. */
export const WITH_PULL_REQUEST = '1.5.0-pull-request';

/** Names of the version folders. */
export function releases(): string[] {
  return fs
    .readdirSync(FOLDER)
    .filter(name => ![...CODE_FOLDERS, WITH_PULL_REQUEST].includes(name))
    .filter(name => fs.statSync(path.join(FOLDER, name)).isDirectory());
}

/** Returns the text of a record, such as `stored.json`. All records are stored with gzip. */
export function readReleased(release: string, file: string): string {
  const bytes = fs.readFileSync(path.join(FOLDER, release, `${file}.gz`));
  return gunzipSync(bytes).toString('utf8');
}

export function readStored(release: string): Stored {
  return JSON.parse(readReleased(release, 'stored.json'));
}

/** Applies the migrations and rows of a release to an empty database. */
export async function restore(
  knex: Knex,
  stored: Pick<Stored, 'migrations' | 'rows'>,
): Promise<void> {
  for (const name of stored.migrations) {
    await knex.migrate.up({ directory: migrationsDirectory(), name });
  }
  for (const [table, rows] of Object.entries(stored.rows)) {
    if (SEEDED_TABLES.includes(table)) {
      await knex(table).delete();
    }
    await knex.batchInsert(table, rows, 100);
  }
}

/** Restores the data in an empty database, and serves it with the current code. */
export async function openStored(
  database: TestDatabase,
  stored: Omit<Stored, 'said'>,
  groups: Entity[] = [],
): Promise<TestApi> {
  await restore(database.knex, stored);
  const api = await createTestApi(database, {
    pipeline: null,
    // Users see only the pipelines whose entities are in the catalog.
    entities: stored.rows.pipelines
      .map(({ entity_ref: ref }) => component(parseEntityRef(String(ref)).name))
      .concat(groups),
  });
  const now = new Date(stored.now);
  api.state.now = now;
  await api.store.recordConfiguration(
    { ...api.state.configured, versions: [], rollouts: new Map() },
    now,
  );
  await upgradeStoredData(api.access);
  return api;
}
