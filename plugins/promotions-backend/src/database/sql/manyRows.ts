import { Knex } from 'knex';
import { inTurns } from '../../lib/inTurns';

/** What is used of a statement of better-sqlite3. */
interface Statement<Row> {
  iterate(...bindings: readonly unknown[]): Iterable<Row>;
}

/**
 * The rows of a query that may have very many. SQLite answers within the
 * process and at once: it is asked for one row after the other, and others are
 * let in between them. Meanwhile the connection does nothing else, so it has to
 * be that of a transaction.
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
