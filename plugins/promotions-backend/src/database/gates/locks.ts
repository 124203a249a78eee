import { HeldLock } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { Selection, sortedBy } from '../sql/batchedReads';
import { deleteRemoved } from '../tables/saveChanged';
import { queueInsert } from '../sql/batchedInserts';
import { Changed, ItemOf } from '../tables';
import { locks } from '../tables/locks';
import { Row } from '../tables/Table';

/**
 * Selects the named locks, whichever pipeline holds them, and all locks of this
 * pipeline.
 */
export function selectLocks(
  tx: Knex,
  pipelineId: string,
  names: string[],
): Selection<Row> {
  // A union, so that each half can use its own index.
  const requestedLocks = tx(locks.name)
    .where({ pipeline_id: pipelineId })
    .select('lock')
    .union(
      tx(locks.name)
        .where(keyIn(tx, 'lock', names))
        .select('lock'),
    );
  const held = tx('held_locks as l')
    .join('pipelines as p', 'p.id', 'l.pipeline_id')
    .whereIn('l.lock', requestedLocks)
    .select('l.*', 'p.entity_ref')
    .as('held');
  return { columns: [...locks.columns, 'entity_ref'], rows: tx.from(held) };
}

export function toLocks(rows: Row[]): HeldLock[] {
  return sortedBy(rows, ['lock']).map(row => ({
    ...locks.fromRow(row),
    entityRef: String(row.entity_ref),
  }));
}

/**
 * Releases and acquires locks. Acquiring a lock that is already held fails with
 * a unique violation.
 */
export async function saveLocks(
  tx: Knex,
  pipelineId: string,
  changed: Changed<ItemOf<'locks'>>[],
): Promise<void> {
  const released = changed.map(({ before }) => ({ before }));
  await deleteRemoved(tx, pipelineId, locks, released);
  const acquired = changed.flatMap(({ after }) => after ?? []);
  if (acquired.length > 0) {
    // Acquire in name order to avoid deadlocks.
    acquired.sort((a, b) => (a.lock < b.lock ? -1 : 1));
    await queueInsert(
      tx,
      tx(locks.name).insert(acquired.map(lock => locks.toRow(lock))),
    );
  }
}
