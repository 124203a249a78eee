import { Knex } from 'knex';
import {
  Cache,
  estimateBytes,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { CompiledQuery, isPostgres } from './dialect';
import { manyRows } from './manyRows';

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

/** An input of a cached batch. A number is part of its SQL. */
type Input = string | string[] | string[][] | number | undefined;

/** `slots` has, for each binding, its index among those of the inputs, or -1. */
const batches = new Cache<Batch & { slots: number[] }>();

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
 * @param select - is called with placeholders for the inputs. It must depend on
 * nothing else, and may only bind them, or check whether they are absent or empty.
 */
export async function readCachedBatch<
  Inputs extends Record<string, Input>,
  Parts extends { [Name in keyof Parts]: AnySelection },
>(
  tx: Knex,
  inputs: Inputs,
  select: (tx: Knex, inputs: Inputs) => Parts,
): Promise<RowsOf<Parts>> {
  const placeholders = Object.fromEntries(
    Object.entries(inputs).map(([name, it]) => [name, toPlaceholder(name, it)]),
  );
  const key = JSON.stringify([isPostgres(tx), select.name, placeholders]);
  let batch = batches.get(key);
  if (!batch) {
    const compiled = compileBatch(tx, select(tx, placeholders as Inputs));
    const known = toBindings(placeholders).map(it => JSON.stringify(it));
    batch = {
      ...compiled,
      slots: compiled.bindings.map(it => known.indexOf(JSON.stringify(it))),
    };
    batches.set(key, batch, estimateBytes(batch));
  }
  const { slots } = batch;
  const values = toBindings(inputs);
  return runBatch(tx, {
    ...batch,
    bindings: batch.bindings.map((it, n) => values[slots[n]] ?? it),
  });
}

function toPlaceholder(name: string, input: Input): Input {
  if (!Array.isArray(input)) {
    return typeof input === 'string' ? `$${name}` : input;
  }
  return input
    .slice(0, 1)
    .map(first =>
      Array.isArray(first) ? first.map((_, n) => `$${name}.${n}`) : `$${name}`,
    ) as Input;
}

/** Lists the forms in which `keyIn`, `tableOfKeys` and `tableOfRows` bind the inputs. */
function toBindings(inputs: Record<string, Input>): Knex.Value[] {
  return Object.values(inputs).flatMap<Knex.Value>(input => {
    if (!Array.isArray(input)) {
      return input ?? [];
    }
    const columns = Array.isArray(input[0])
      ? input[0].map((_, n) => input.map(row => row[n]))
      : [input as string[]];
    return [JSON.stringify(input), ...columns];
  });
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
  const all = await manyRows<{ name: string; content: string }>(tx, batch);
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
