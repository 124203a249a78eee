import { ArchivedRecord } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { inBatches, Millis } from '../../sql/rows';

/** @internal */
export interface ArchiveRow {
  id: string;
  pipeline_id: string;
  kind: ArchivedRecord['kind'];
  stage: string | null;
  at: Millis;
  record: string;
}

/** What is to be moved of one pipeline. @internal */
export interface Moving {
  pipelineId: string;
  /** Milliseconds; what is as old as this stays. */
  before: number;
  /** So many of the newest stay. */
  keep: number;
  /** Records at the most. */
  limit: number;
}

/**
 * Keeps what is about to be deleted. What was kept before, by somebody who did
 * not get to delete it, stays as it was.
 *
 * @internal
 */
export async function keepRecords(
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
