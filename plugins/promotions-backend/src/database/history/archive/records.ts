import { ArchivedRecord } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { inBatches, Millis } from '../../sql/rows';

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
): Promise<number> {
  for (const batch of inBatches(rows)) {
    await tx<ArchiveRow>('archive')
      .insert(batch)
      .onConflict(['pipeline_id', 'kind', 'id'])
      .ignore();
  }
  return rows.length;
}
