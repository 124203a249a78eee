import { migrate } from '@promotions/backstage-plugin-promotions-backend/internal';
import knexFactory, { Knex } from 'knex';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Socket } from 'node:net';
import { DatabaseInstance } from './types';

interface Address {
  host: string;
  port: number;
  user: string;
  password: string;
}

/** Not `public`, so that tests fail if a query assumes the default schema. */
const SCHEMA = 'promotions';
const EMPTY = 'template_empty';
const MIGRATED = 'template_migrated';

let server: Promise<{ address: Address; admin: Knex }> | undefined;
let created = 0;

/** Starts the server of this process, on the first call. It stops with the process. */
export function startPostgres() {
  return (server ??= spawnServer().then(createTemplates));
}

/** Copies a template database. Migrations run once per process. */
export async function createPostgres(
  migrated: boolean,
): Promise<DatabaseInstance> {
  const { address, admin } = await startPostgres();
  const name = `test_${++created}`;
  await copy(admin, migrated ? MIGRATED : EMPTY, name);
  return {
    connect: () => connect(address, name),
    drop: () => admin.raw('drop database ?? with (force)', [name]),
  };
}

async function createTemplates(address: Address) {
  const admin = connect(address, 'postgres');
  const derive = async (
    from: string,
    name: string,
    change: (knex: Knex) => Promise<void>,
  ) => {
    await copy(admin, from, name);
    const knex = connect(address, name);
    await change(knex).finally(() => knex.destroy());
  };
  await derive('template0', EMPTY, knex => knex.schema.createSchema(SCHEMA));
  await derive(EMPTY, MIGRATED, migrate);
  return { address, admin };
}

async function copy(admin: Knex, from: string, to: string): Promise<void> {
  await admin.raw('create database ?? template ?? strategy file_copy', [
    to,
    from,
  ]);
}

function connect(address: Address, database: string): Knex {
  return knexFactory({
    client: 'pg',
    connection: { ...address, database },
    searchPath: [SCHEMA],
    pool: { min: 0, max: 20, idleTimeoutMillis: 1000 },
  });
}

async function spawnServer(): Promise<Address> {
  const child = spawn(process.execPath, [
    require.resolve('./testPostgres.mjs'),
  ]);
  let errors = '';
  child.stderr.on('data', chunk => {
    errors += chunk;
  });
  const [line] = await Promise.race([
    once(child.stdout, 'data'),
    once(child, 'exit').then(() => {
      throw new Error(`PostgreSQL did not start: ${errors}`);
    }),
  ]);
  // The server must not keep this process alive.
  child.unref();
  child.stdio.forEach(stream => (stream as Socket).unref());
  return JSON.parse(String(line));
}
