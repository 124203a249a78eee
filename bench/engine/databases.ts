import knexFactory, { Knex } from 'knex';
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';

/** A temporary database, shared by the backend and the benchmark. */
export interface BenchDatabase {
  name: 'SQLite' | 'PostgreSQL';
  /** `backend.database` of the configuration. */
  config: object;
  /**
   * Connects to the plugin's tables. Commits wait for the disk, as the backend's
   * do. Pass `false` to seed data faster.
   */
  connect(durable?: boolean): Knex;
  /** Maximum number of concurrent statements. */
  concurrency: number;
  remove(): Promise<void>;
}

const POSTGRES = require.resolve('@promotions/testkit/postgres');

/** Backstage's default pool size for a plugin. */
const CONNECTIONS = 10;

export async function sqlite(): Promise<BenchDatabase> {
  const directory = await fs.mkdtemp(
    path.join(os.tmpdir(), 'promotions-bench-'),
  );
  return {
    name: 'SQLite',
    config: { client: 'better-sqlite3', connection: { directory } },
    connect: (durable = true) =>
      knexFactory({
        client: 'better-sqlite3',
        connection: { filename: path.join(directory, 'promotions.sqlite') },
        useNullAsDefault: true,
        pool: {
          min: 1,
          max: 1,
          afterCreate: (
            connection: { pragma(pragma: string): void },
            done: (error: Error | null, connection: unknown) => void,
          ) => {
            connection.pragma('foreign_keys = ON');
            connection.pragma(`synchronous = ${durable ? 'FULL' : 'OFF'}`);
            done(null, connection);
          },
        },
      }),
    concurrency: 1,
    remove: () => fs.rm(directory, { recursive: true, force: true }),
  };
}

/** Creates a server with production durability settings, without starting it. */
export async function createPostgresServer() {
  const { PostgresServer } = await import(POSTGRES);
  return new PostgresServer({
    fsync: 'on',
    synchronous_commit: 'on',
    full_page_writes: 'on',
    autovacuum: 'on',
    shared_buffers: '128MB',
  });
}

export async function postgres(): Promise<BenchDatabase> {
  const server = await createPostgresServer();
  const address = await server.start();
  const connection = { ...address, database: 'postgres' };
  const connect = (durable = true) =>
    knexFactory({
      client: 'pg',
      connection,
      searchPath: ['promotions'],
      pool: {
        min: 0,
        max: CONNECTIONS,
        afterCreate: (
          client: { query(sql: string, done: (error: Error) => void): void },
          done: (error: Error | null, connection: unknown) => void,
        ) =>
          client.query(
            `set synchronous_commit = ${durable ? 'on' : 'off'}`,
            error => done(error, client),
          ),
      },
    });
  const knex = connect();
  await knex.raw('create schema if not exists promotions');
  await knex.destroy();
  return {
    name: 'PostgreSQL',
    config: { client: 'pg', connection, pluginDivisionMode: 'schema' },
    connect,
    concurrency: CONNECTIONS,
    remove: () => server.remove(),
  };
}
