import { Knex } from 'knex';
import {
  Cache,
  estimateBytes,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { CompiledQuery, isPostgres } from './dialect';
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

interface Batch extends CompiledQuery {
  names: string[];
}

/** The latest batch of each name. */
const batches = new Cache<{ inputs: string; batch: Batch }>();
/** Lets the batches of all pipelines share one copy of their SQL. */
const sqlTexts = new Cache<string>();

/**
 * Reads several selections in one query, because round trips dominate the cost
 * of small reads. Rows are unordered and transferred as JSON, so numbers are
 * numbers on both databases.
 */
export async function readBatch<
  Parts extends { [Name in keyof Parts]: AnySelection },
>(tx: Knex, parts: Parts): Promise<RowsOf<Parts>> {
  return runBatch(tx, compileBatch(tx, parts));
}

/**
 * Like `readBatch`, but reuses the SQL, because Knex takes longer to build a
 * large batch than the database takes to run it.
 *
 * @param key - everything that the selections depend on. New `inputs` replace
 * the cached batch with that `name`, because earlier ones do not recur.
 */
export async function readCachedBatch<
  Parts extends { [Name in keyof Parts]: AnySelection },
>(
  tx: Knex,
  key: { name: unknown[]; inputs: unknown[] },
  select: () => Parts,
): Promise<RowsOf<Parts>> {
  const name = JSON.stringify([isPostgres(tx), key.name]);
  const inputs = JSON.stringify(key.inputs);
  const cached = batches.get(name);
  if (cached?.inputs === inputs) {
    return runBatch(tx, cached.batch);
  }
  const batch = compileBatch(tx, select());
  batch.sql = sqlTexts.get(batch.sql) ?? batch.sql;
  sqlTexts.set(batch.sql, batch.sql, 0);
  batches.set(name, { inputs, batch }, estimateBytes([inputs, batch.bindings]));
  return runBatch(tx, batch);
}

function compileBatch(tx: Knex, parts: object): Batch {
  const named: Array<[string, AnySelection]> = Object.entries(parts);
  const [first, ...rest] = named.map(([name, { columns, rows }]) =>
    tx
      .from(rows.select(tx.raw(namesOf(columns))).as('part'))
      .select(tx.raw(`'${name}' as name`), asJson(tx, columns)),
  );
  const { sql, bindings } = first.unionAll(rest).toSQL();
  return { sql, bindings, names: Object.keys(parts) };
}

async function runBatch<Rows>(tx: Knex, batch: Batch): Promise<Rows> {
  const found = Object.fromEntries(
    batch.names.map(name => [name, [] as object[]]),
  );
  const rowsOf = isPostgres(tx) ? preparedRows : manyRows;
  const all = await rowsOf<{ name: string; content: string }>(tx, batch);
  await runInSlices(
    mapInSlices(all, ({ name, content }) =>
      found[name].push(JSON.parse(content)),
    ),
  );
  return found as Rows;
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
