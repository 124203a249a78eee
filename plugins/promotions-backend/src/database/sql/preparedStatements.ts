import { Knex } from 'knex';
import { createHash } from 'node:crypto';
import { CompiledQuery, rowsOf } from './dialect';

/** Transactions that are retried if a prepared statement is missing. */
const preparing = new WeakSet<Knex>();

/**
 * Enables prepared statements for reads in this transaction, so that PostgreSQL
 * can reuse plans. Planning a long query takes several times as long as running
 * it.
 */
export function enablePreparedStatements(tx: Knex): void {
  preparing.add(tx);
}

/**
 * Makes PostgreSQL reuse plans for the rest of the transaction. By default, it
 * plans a statement with list parameters again on every run. Only for queries
 * whose best plan does not depend on their parameters.
 */
export async function reusePlans(tx: Knex): Promise<void> {
  if (preparing.has(tx)) {
    // The estimated cost of a generic plan could trigger compilation on each run.
    await tx.raw(
      'set local plan_cache_mode = force_generic_plan; set local jit = off',
    );
  }
}

/**
 * Runs a PostgreSQL query as a prepared statement, if enabled. The SQL text
 * must have few variants.
 */
export async function preparedRows<Row>(
  tx: Knex,
  { sql, bindings }: CompiledQuery,
): Promise<Row[]> {
  if (!preparing.has(tx)) {
    return rowsOf(tx, sql, bindings);
  }
  const name = createHash('sha1').update(sql).digest('hex');
  const result = await tx
    .raw(sql, bindings as Knex.RawBinding[])
    .options({ name: `promotions_${name}` });
  return result.rows;
}

/** Invalid statement name, and duplicate prepared statement. */
const NOT_PREPARED = ['26000', '42P05'];

/**
 * Behind a connection pooler, the next transaction may use a connection with
 * different prepared statements.
 */
export function isNotPrepared(error: unknown): boolean {
  return NOT_PREPARED.includes((error as { code?: string }).code ?? '');
}
