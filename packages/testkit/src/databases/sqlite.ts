import { migrate } from '@promotions/backstage-plugin-promotions-backend/internal';
import knexFactory, { Knex } from 'knex';
import { Connection, RecycledConnections } from './RecycledConnections';
import { DatabaseInstance } from './types';

/** A serialized migrated database, and the copies of it that are free again. */
interface Template {
  image: Buffer;
  recycled: RecycledConnections;
}

let migratedTemplate: Promise<Template> | undefined;

/** Creates an in-memory database. Migrations run once per process. */
export async function createSqlite(
  migrated: boolean,
): Promise<DatabaseInstance> {
  const template = migrated
    ? await (migratedTemplate ??= createTemplate())
    : undefined;
  let connected = false;
  return {
    connect() {
      if (connected) {
        throw new Error('SQLite does not support replicas.');
      }
      connected = true;
      return open(template);
    },
  };
}

async function createTemplate(): Promise<Template> {
  const knex = open();
  try {
    await migrate(knex);
    const connection: Connection = await knex.client.acquireConnection();
    await knex.client.releaseConnection(connection);
    return {
      image: connection.serialize(),
      recycled: new RecycledConnections(connection),
    };
  } finally {
    await knex.destroy();
  }
}

function open(template?: Template): Knex {
  const knex = knexFactory({
    client: 'better-sqlite3',
    // better-sqlite3 accepts a serialized database in place of a file name.
    connection: { filename: (template?.image ?? ':memory:') as string },
    useNullAsDefault: true,
    pool: { min: 1, max: 1 },
  });
  if (template) {
    const { client } = knex;
    const openCopy = client.acquireRawConnection.bind(client);
    client.acquireRawConnection = async () =>
      template.recycled.take() ?? openCopy();
    client.destroyRawConnection = async (connection: Connection) =>
      template.recycled.release(connection);
  }
  return knex;
}
