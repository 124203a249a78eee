import { ArchivedRecord } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { isPostgres, keyIn } from '../../sql/dialect';
import { inBatches, Millis, toJson } from '../../sql/rows';

export interface ArchiveRow {
  id: string;
  pipeline_id: string;
  kind: ArchivedRecord['kind'];
  stage: string | null;
  at: Millis;
  record: string;
}

/** Selects the records of one pipeline to archive. */
export interface ArchiveOptions {
  pipelineId: string;
  /** Cutoff in epoch milliseconds, exclusive. */
  before: number;
  /** Number of newest records to keep. */
  keep: number;
  /** Maximum number of records to archive. */
  limit: number;
}

/**
 * Copies records into the archive before they are deleted. Ignores records that
 * an earlier attempt already copied.
 */
export async function insertArchiveRows(
  tx: Knex,
  rows: ArchiveRow[],
): Promise<void> {
  for (const batch of inBatches(rows)) {
    await tx<ArchiveRow>('archive')
      .insert(batch)
      .onConflict(['pipeline_id', 'kind', 'id'])
      .ignore();
  }
}

/** Runs the query and locks its rows. Skips rows that are already locked. */
export async function lockRows<Row>(
  tx: Knex,
  query: Knex.QueryBuilder<{}, Row[]>,
  table: string,
): Promise<Row[]> {
  const rows: Knex.QueryBuilder = query;
  return isPostgres(tx) ? rows.forUpdate(table).skipLocked() : rows;
}

/** Moves rows that have an ID from their table to the archive. */
export async function moveRows<
  Row extends { id: string; stage: string | null; at: Millis },
>(
  tx: Knex,
  table: string,
  pipelineId: string,
  options: {
    kind: ArchiveRow['kind'];
    rows: Row[];
    record: (row: Row) => object;
  },
): Promise<number> {
  const { kind, rows, record } = options;
  await insertArchiveRows(
    tx,
    rows.map(row => ({
      id: row.id,
      pipeline_id: pipelineId,
      kind,
      stage: row.stage,
      at: row.at,
      record: toJson(record(row)),
    })),
  );
  const ids = rows.map(({ id }) => id);
  await tx(table)
    .where(keyIn(tx, 'id', ids))
    .delete();
  return rows.length;
}
