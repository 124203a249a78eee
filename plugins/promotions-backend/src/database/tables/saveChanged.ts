import { Knex } from 'knex';
import { inBatches } from '../sql/rows';
import { Changed, FACT_NAMES, TableChanges, TABLES } from './index';
import { Table } from './Table';
import { queueInsert } from '../sql/batchedInserts';

/** Tables that are written by a plain upsert on their key. */
const KEYED_TABLES = [
  ...FACT_NAMES,
  'verifications',
  'baselines',
  'clearings',
  'rejections',
  'liftedRejections',
  'rollbackMarks',
  'runs',
  'targets',
] as const;

/** Writes the changes to {@link KEYED_TABLES}. */
export async function saveKeyedTables(
  tx: Knex,
  pipelineId: string,
  changes: Pick<TableChanges, (typeof KEYED_TABLES)[number]>,
): Promise<void> {
  for (const name of KEYED_TABLES) {
    const changed: Changed<object>[] = changes[name] ?? [];
    await saveChanged(
      tx,
      pipelineId,
      TABLES[name] as unknown as Table<object>,
      changed,
    );
  }
}

async function saveChanged(
  tx: Knex,
  pipelineId: string,
  table: Table<object>,
  changed: Changed<object>[],
): Promise<void> {
  await deleteRemoved(tx, pipelineId, table, changed);
  const rows = changed.flatMap(({ after }) =>
    after ? [{ ...table.toRow(after), pipeline_id: pipelineId }] : [],
  );
  // IDs are unique across pipelines.
  const key = table.keyColumns.includes('id')
    ? ['id']
    : ['pipeline_id', ...table.keyColumns];
  for (const batch of inBatches(rows)) {
    await queueInsert(tx, tx(table.name).insert(batch).onConflict(key).merge());
  }
}

export async function deleteRemoved<Item extends object>(
  tx: Knex,
  pipelineId: string,
  table: Table<Item>,
  changed: Changed<Item>[],
): Promise<void> {
  for (const { before, after } of changed) {
    if (before && !after) {
      await tx(table.name)
        .where({ ...table.keyOf(before), pipeline_id: pipelineId })
        .delete();
    }
  }
}
