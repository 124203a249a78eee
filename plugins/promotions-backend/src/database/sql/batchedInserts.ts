import { Knex } from 'knex';
import { isPostgres } from './dialect';

/** Buffered inserts per transaction. */
const buffers = new WeakMap<Knex, Knex.QueryBuilder[]>();

/** PostgreSQL allows 65,535 parameters per statement. */
const MAX_PARAMETERS = 30_000;

/**
 * Buffers the inserts that `work` makes through {@link queueInsert}, and sends
 * them when it returns. On PostgreSQL they become one statement, because a
 * round trip costs more than a row. Until then the rows are not visible, even
 * to `work`.
 */
export async function withBatchedInserts<T>(
  tx: Knex,
  work: () => Promise<T>,
): Promise<T> {
  const inserts: Knex.QueryBuilder[] = [];
  buffers.set(tx, inserts);
  let result: T;
  try {
    result = await work();
  } finally {
    buffers.delete(tx);
  }
  await (isPostgres(tx) ? sendAsOne(tx, inserts) : sendEach(inserts));
  return result;
}

/** Runs an insert, or buffers it inside {@link withBatchedInserts}. */
export async function queueInsert(
  tx: Knex,
  insert: Knex.QueryBuilder,
): Promise<void> {
  const buffer = buffers.get(tx);
  if (buffer) {
    buffer.push(insert);
  } else {
    await insert;
  }
}

async function sendEach(inserts: Knex.QueryBuilder[]): Promise<void> {
  for (const insert of inserts) {
    await insert;
  }
}

async function sendAsOne(
  tx: Knex,
  inserts: Knex.QueryBuilder[],
): Promise<void> {
  let parts: Knex.Sql[] = [];
  let values = 0;
  const send = async () => {
    if (parts.length > 0) {
      await tx.raw(
        `with ${parts
          .map(({ sql }, n) => `added_${n} as (${sql})`)
          .join(', ')} select 1`,
        parts.flatMap(({ bindings }) => bindings) as Knex.RawBinding[],
      );
    }
    parts = [];
    values = 0;
  };
  for (const insert of inserts) {
    const part = insert.toSQL();
    if (values + part.bindings.length > MAX_PARAMETERS) {
      await send();
    }
    parts.push(part);
    values += part.bindings.length;
  }
  await send();
}
