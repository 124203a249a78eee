import { HeldLock } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { Part, sortedBy } from '../sql/batchedReads';
import { deleteGone } from '../sql/saveChanged';
import { add } from '../sql/batchedInserts';
import { Changed, ItemOf } from '../tables';
import { locks } from '../tables/locks';
import { Row } from '../tables/Table';

/** Who holds them, of whichever pipeline; and all that this one holds. @internal */
export function partOfLocks(
  tx: Knex,
  pipelineId: string,
  names: string[],
): Part<Row> {
  // Each of the two by an index of its own.
  const asked = tx(locks.name)
    .where({ pipeline_id: pipelineId })
    .select('lock')
    .union(tx(locks.name).where(keyIn(tx, 'lock', names)).select('lock'));
  const held = tx('held_locks as l')
    .join('pipelines as p', 'p.id', 'l.pipeline_id')
    .whereIn('l.lock', asked)
    .select('l.*', 'p.entity_ref')
    .as('held');
  return { columns: [...locks.columns, 'entity_ref'], rows: tx.from(held) };
}

/** @internal */
export function toLocks(rows: Row[]): HeldLock[] {
  return sortedBy(rows, ['lock']).map(row => ({
    ...locks.fromRow(row),
    entityRef: String(row.entity_ref),
  }));
}

/**
 * In the order of their names, so that of two that want the same ones neither
 * waits for the other. Unique: a lock that is held fails the write.
 *
 * @internal
 */
export async function saveLocks(
  tx: Knex,
  pipelineId: string,
  changed: Changed<ItemOf<'locks'>>[],
): Promise<void> {
  const released = changed.map(({ before }) => ({ before }));
  await deleteGone(tx, pipelineId, locks, released);
  const taken = changed.flatMap(({ after }) => after ?? []);
  if (taken.length > 0) {
    // In one order, whoever takes them.
    taken.sort((a, b) => (a.lock < b.lock ? -1 : 1));
    await add(tx, tx(locks.name).insert(taken.map(lock => locks.toRow(lock))));
  }
}
