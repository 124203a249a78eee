import { Knex } from 'knex';
import { inTurns } from '../../lib/inTurns';

/** The subset of a better-sqlite3 statement that is used here. */
interface Statement<Row> {
  iterate(...bindings: readonly unknown[]): Iterable<Row>;
}

/**
 * Reads a potentially large result. SQLite is synchronous, so rows are fetched
 * one by one while yielding to the event loop. That occupies the connection, so
 * it is only done in a transaction.
 *
 * @internal
 */
export async function manyRows<Row>(
  tx: Knex,
  query: Knex.QueryBuilder,
): Promise<Row[]> {
  const { client } = tx;
  if (!tx.isTransaction || client.config.client !== 'better-sqlite3') {
    return query;
  }
  const { sql, bindings } = query.toSQL().toNative();
  const connection = await client.acquireConnection();
  client.emit('query', { sql, bindings });
  const statement: Statement<Row> = connection.prepare(sql);
  return inTurns(collected(statement.iterate(...bindings)));
}

function* collected<Row>(rows: Iterable<Row>): Generator<void, Row[]> {
  const all: Row[] = [];
  for (const row of rows) {
    all.push(row);
    yield;
  }
  return all;
}
