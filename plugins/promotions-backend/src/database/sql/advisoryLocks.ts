import { Knex } from 'knex';
import { createHash } from 'node:crypto';
import { isPostgres } from './dialect';

/**
 * Takes a named exclusive lock until the transaction ends. Call before locking
 * any row.
 */
export async function lockExclusively(tx: Knex, name: string): Promise<void> {
  await serialize(tx, { shared: [], exclusive: [name] });
}

/**
 * Takes shared and exclusive advisory locks until the transaction ends, in a
 * fixed order to avoid deadlocks. Not needed on SQLite, which runs one
 * transaction at a time.
 */
export async function serialize(
  tx: Knex,
  links: { shared: string[]; exclusive: string[] },
): Promise<void> {
  if (!isPostgres(tx)) {
    return;
  }
  const functions = new Map<bigint, string>();
  for (const link of links.shared) {
    functions.set(advisoryLockKey(link), 'pg_advisory_xact_lock_shared');
  }
  for (const link of links.exclusive) {
    functions.set(advisoryLockKey(link), 'pg_advisory_xact_lock');
  }
  const ordered = [...functions].sort(([a], [b]) => (a < b ? -1 : 1));
  for (const [number, name] of ordered) {
    await tx.raw(`select ${name}(?)`, [String(number)]);
  }
}

/** Advisory lock keys are numbers, shared by all users of the database. */
function advisoryLockKey(link: string): bigint {
  return createHash('sha256')
    .update(`promotions:${link}`)
    .digest()
    .readBigInt64BE();
}
