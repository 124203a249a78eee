import { Knex } from 'knex';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { isPostgres } from './dialect';
import { manyRows } from './manyRows';
import { preparedRows } from './preparedStatements';

interface AnySelection {
  columns: readonly string[];
  /** A query without columns or ordering. */
  rows: Knex.QueryBuilder;
}

/** A selection of rows and columns from one table, for `readBatch`. */
export interface Selection<Row> extends AnySelection {
  columns: ReadonlyArray<keyof Row & string>;
}

type RowsOf<Parts> = {
  [Name in keyof Parts]: Parts[Name] extends Selection<infer Row>
    ? Row[]
    : never;
};

/**
 * Reads several selections in one query, because round trips dominate the cost
 * of small reads. Rows are unordered and transferred as JSON, so numbers are
 * numbers on both databases.
 */
export async function readBatch<
  Parts extends { [Name in keyof Parts]: AnySelection },
>(tx: Knex, parts: Parts): Promise<RowsOf<Parts>> {
  const named: Array<[string, AnySelection]> = Object.entries(parts);
  const [first, ...rest] = named.map(([name, { columns, rows }]) =>
    tx
      .from(rows.select(tx.raw(namesOf(columns))).as('part'))
      .select(tx.raw(`'${name}' as name`), asJson(tx, columns)),
  );
  const found = Object.fromEntries(
    named.map(([name]) => [name, [] as object[]]),
  );
  const rowsOf = isPostgres(tx) ? preparedRows : manyRows;
  const all = await rowsOf<{ name: string; content: string }>(
    tx,
    first.unionAll(rest),
  );
  await runInSlices(
    mapInSlices(all, ({ name, content }) =>
      found[name].push(JSON.parse(content)),
    ),
  );
  return found as RowsOf<Parts>;
}

/** One raw string, because Knex is slow at formatting columns one by one. */
function namesOf(columns: readonly string[]): string {
  return columns.map(column => `"${column}"`).join(', ');
}

/**
 * Column names come from the code and are inlined, because Knex would mix up
 * their bindings with those of the subquery.
 */
function asJson(tx: Knex, columns: readonly string[]): Knex.Raw {
  const members = columns.map(column => `'${column}', ${column}`);
  return tx.raw(
    isPostgres(tx)
      ? 'cast(to_json(part) as text) as content'
      : `json_object(${members.join(', ')}) as content`,
  );
}

/** Returns a copy sorted ascending by the columns, in order of precedence. */
export function sortedBy<Row extends object>(
  rows: Row[],
  columns: ReadonlyArray<keyof Row>,
): Row[] {
  return [...rows].sort((a, b) => {
    const differing = columns.find(column => a[column] !== b[column]);
    if (differing === undefined) {
      return 0;
    }
    return a[differing] < b[differing] ? -1 : 1;
  });
}
