import { migrate } from '@promotions/backstage-plugin-promotions-backend/internal';
import knexFactory, { Knex } from 'knex';
import { DatabaseInstance } from './types';

/** The used part of a better-sqlite3 connection. */
interface Connection {
  pragma(pragma: string): void;
  serialize(): Buffer;
}

let migratedImage: Promise<Buffer> | undefined;

/** Creates an in-memory database. Migrations run once per process. */
export async function createSqlite(
  migrated: boolean,
): Promise<DatabaseInstance> {
  const image = migrated ? await (migratedImage ??= createImage()) : undefined;
  let connected = false;
  return {
    connect() {
      if (connected) {
        throw new Error('SQLite does not support replicas.');
      }
      connected = true;
      return open(image);
    },
  };
}

async function createImage(): Promise<Buffer> {
  const knex = open();
  try {
    await migrate(knex);
    const connection: Connection = await knex.client.acquireConnection();
    const image = connection.serialize();
    await knex.client.releaseConnection(connection);
    return image;
  } finally {
    await knex.destroy();
  }
}

function open(image?: Buffer): Knex {
  return knexFactory({
    client: 'better-sqlite3',
    // better-sqlite3 accepts a serialized database in place of a file name.
    connection: { filename: (image ?? ':memory:') as string },
    useNullAsDefault: true,
    pool: {
      min: 1,
      max: 1,
      afterCreate: (
        connection: Connection,
        done: (error: Error | null, connection: Connection) => void,
      ) => {
        connection.pragma('foreign_keys = ON');
        done(null, connection);
      },
    },
  });
}
