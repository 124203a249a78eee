import { Knex } from 'knex';

/**
 * Knex option that writes a constant `LIMIT` into the SQL. With a bound limit,
 * SQLite plans the whole statement again when it executes it.
 *
 * @internal
 */
export const INLINE_LIMIT = { skipBinding: true };

/** @internal */
export function isPostgres(knex: Knex): boolean {
  return String(knex.client.config.client).includes('pg');
}

/** @throws Error for a database other than PostgreSQL and SQLite */
export function assertSupported(knex: Knex): void {
  const client = String(knex.client.config.client);
  if (!isPostgres(knex) && !client.includes('sqlite')) {
    throw new Error(
      `Promotions needs PostgreSQL or SQLite, but its database client is ${client}. Give it a database of its own in backend.database.plugin.promotions.`,
    );
  }
}

/**
 * For `where`: the column is one of the keys, however many they are. Takes
 * one parameter, where `in (…)` would need one for each key.
 *
 * @internal
 */
export function keyIn(knex: Knex, column: string, keys: string[]): Knex.Raw {
  return isPostgres(knex)
    ? knex.raw('?? = any(?::text[])', [column, keys])
    : knex.raw('?? in (select value from json_each(?))', [
        column,
        JSON.stringify(keys),
      ]);
}

/**
 * A table of the keys, `value` its only column, to join with.
 *
 * @internal
 */
export function tableOfKeys(
  knex: Knex,
  alias: string,
  keys: string[],
): Knex.Raw {
  return isPostgres(knex)
    ? knex.raw('unnest(?::text[]) as ??(value)', [keys, alias])
    : knex.raw('json_each(?) as ??', [JSON.stringify(keys), alias]);
}

/**
 * The rows that a statement gives which knex cannot build.
 *
 * @internal
 */
export async function rowsOf<Row>(
  knex: Knex,
  sql: string,
  bindings: readonly Knex.RawBinding[],
): Promise<Row[]> {
  const answer = await knex.raw(sql, bindings);
  return isPostgres(knex) ? answer.rows : answer;
}

/**
 * A table of texts, to join with; each row has as many as there are columns.
 *
 * @internal
 */
export function tableOfRows(
  knex: Knex,
  alias: string,
  columns: string[],
  rows: Array<Array<string | null>>,
): Knex.Raw {
  const names = columns.map(() => '??').join(', ');
  if (isPostgres(knex)) {
    const arrays = columns.map(() => '?::text[]').join(', ');
    return knex.raw(`unnest(${arrays}) as ??(${names})`, [
      // Of a list, the driver makes an array; some of it may be null.
      ...columns.map((_, index) => rows.map(row => row[index]) as string[]),
      alias,
      ...columns,
    ]);
  }
  const members = columns.map(
    (_, index) => `json_extract(value, '$[${index}]') as ??`,
  );
  return knex.raw(`(select ${members.join(', ')} from json_each(?)) as ??`, [
    ...columns,
    JSON.stringify(rows),
    alias,
  ]);
}
