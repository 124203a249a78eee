import { Knex } from 'knex';
import { runInSlices } from '../../lib/timeSlices';
import { CompiledQuery, rowsOf } from './dialect';

/** The subset of a better-sqlite3 statement that is used here. */
interface Statement<Row> {
  iterate(...bindings: readonly unknown[]): Iterable<Row>;
}

/**
 * Reads a potentially large result. SQLite is synchronous, so rows are fetched
 * one by one while yielding to the event loop. That occupies the connection, so
 * it is only done in a transaction.
 */
export async function manyRows<Row>(
  tx: Knex,
  { sql, bindings }: CompiledQuery,
): Promise<Row[]> {
  const { client } = tx;
  if (!tx.isTransaction || client.config.client !== 'better-sqlite3') {
    return rowsOf(tx, sql, bindings);
  }
  const connection = await client.acquireConnection();
  client.emit('query', { sql, bindings });
  const statement: Statement<Row> = connection.prepare(sql);
  return runInSlices(collect(statement.iterate(...bindings)));
}

function* collect<Row>(rows: Iterable<Row>): Generator<void, Row[]> {
  const all: Row[] = [];
  for (const row of rows) {
    all.push(row);
    yield;
  }
  return all;
}
