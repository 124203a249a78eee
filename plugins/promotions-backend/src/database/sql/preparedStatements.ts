import { Knex } from 'knex';
import { createHash } from 'node:crypto';

/** Transactions that are begun again where a prepared statement is gone. */
const preparing = new WeakSet<Knex>();

/**
 * Rows that are read within it are read by prepared statements, for which
 * PostgreSQL makes a plan only a few times: of a long query, that takes it
 * several times as long as the rest.
 *
 * @internal
 */
export function prepareWithin(tx: Knex): void {
  preparing.add(tx);
}

/**
 * The rows of a query of PostgreSQL whose text is one of few.
 *
 * @internal
 */
export async function preparedRows<Row>(
  tx: Knex,
  query: Knex.QueryBuilder,
): Promise<Row[]> {
  if (!preparing.has(tx)) {
    return query;
  }
  const { sql, bindings } = query.toSQL();
  const name = createHash('sha1').update(sql).digest('hex');
  const answer = await tx
    .raw(sql, bindings as Knex.RawBinding[])
    .options({ name: `promotions_${name}` });
  return answer.rows;
}

/** Invalid statement name, and duplicate prepared statement. */
const NOT_PREPARED = ['26000', '42P05'];

/**
 * Behind a pooler, the next transaction may be on another connection, which
 * knows nothing of what was prepared on the one before.
 *
 * @internal
 */
export function isNotPrepared(error: unknown): boolean {
  return NOT_PREPARED.includes((error as { code?: string }).code ?? '');
}
