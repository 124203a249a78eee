import { keptByText } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';

/** What is used of a connection of better-sqlite3. */
interface Connection {
  prepare(sql: string): {};
}

/** So many different texts are kept; of inserts, each number of rows is one. */
const MOST = 1_000;

/**
 * Knex option that writes a constant `LIMIT` into the SQL. With a bound limit,
 * SQLite plans the whole statement again on each execution, even if it is cached.
 *
 * @internal
 */
export const INLINE_LIMIT = { skipBinding: true };

/**
 * SQLite makes the plan of a statement each time that it is prepared, which for
 * a long one takes several times as long as the rest. So what was prepared is
 * used again. Only one transaction uses the connection at a time, and nothing
 * changes the tables any more.
 *
 * @internal
 */
export async function keepStatements(knex: Knex): Promise<void> {
  const connection: Connection = await knex.client.acquireConnection();
  try {
    connection.prepare = keptByText(MOST, connection.prepare.bind(connection));
  } finally {
    await knex.client.releaseConnection(connection);
  }
}
