import { Entity, parseEntityRef } from '@backstage/catalog-model';
import { Knex } from 'knex';
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { component } from '@promotions/testkit/api';
import { migrationsDirectory } from '@promotions/backstage-plugin-promotions-backend/internal';

const FOLDER = path.resolve(__dirname, '..');

/** What a release had stored, and what its API said of it. */
export interface Stored {
  /** Files of the migrations that the release had, in their order. */
  migrations: string[];
  /** When it was asked. */
  now: string;
  /** Of each table, in the order in which tables were made. */
  rows: Record<string, Array<Record<string, unknown>>>;
  /** Answers, without what is found out anew for each of them. */
  said: Array<{ path: string; answer: unknown }>;
}

/** Names of all releases of which something is kept. */
export function releases(): string[] {
  return fs
    .readdirSync(FOLDER, { withFileTypes: true })
    .filter(entry => entry.isDirectory())
    .map(({ name }) => name);
}

export function readReleased(release: string, file: string): string {
  const bytes = fs.readFileSync(path.join(FOLDER, release, file));
  return (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
}

export function readStored(release: string): Stored {
  return JSON.parse(readReleased(release, 'stored.json.gz'));
}

/** Brings an empty database to where the release had left it. */
export async function restore(knex: Knex, stored: Stored): Promise<void> {
  for (const name of stored.migrations) {
    await knex.migrate.up({ directory: migrationsDirectory(), name });
  }
  for (const [table, rows] of Object.entries(stored.rows)) {
    await knex.batchInsert(table, rows, 100);
  }
}

/** What the catalog has to have for people to see the pipelines. */
export function entitiesOf({ rows }: Stored): Entity[] {
  return rows.pipelines.map(({ entity_ref: ref }) =>
    component(parseEntityRef(String(ref)).name),
  );
}
