import { Override } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { Millis } from '../sql/rows';
import { overrides } from '../tables/overrides';
import { Row } from '../tables/Table';
import { Selection } from '../sql/batchedReads';

/**
 * How long an expired override is retained. After that it appears only in the
 * timeline.
 */
export const OVERRIDE_RETENTION_MS = 7 * 24 * 60 * 60 * 1000;

/** Selects the overrides that expire after a time. */
export function selectOverrides(
  tx: Knex,
  pipelineId: string,
  since: Millis,
): Selection<Row> {
  const { columns, rows } = overrides.of(tx, pipelineId);
  return { columns, rows: rows.where('expires_at', '>', since) };
}

/** Deletes the overrides that are past the retention period. */
export async function pruneOverrides(
  tx: Knex,
  pipelineId: string,
  now: Date,
  limit: number,
): Promise<void> {
  await tx(overrides.name)
    .whereIn(
      'id',
      oldOverrides(tx, pipelineId, now)
        .orderBy('expires_at')
        .limit(limit)
        .select('id'),
    )
    .delete();
}

/** Selects the overrides that are past the retention period. */
export function oldOverrides(
  tx: Knex,
  pipelineId: string,
  now: Date,
): Knex.QueryBuilder {
  return tx(overrides.name)
    .where({ pipeline_id: pipelineId })
    .where('expires_at', '<=', now.getTime() - OVERRIDE_RETENTION_MS);
}

/**
 * Returns undefined if the override was revoked or pruned.
 */
export async function getOverride(
  tx: Knex,
  pipelineId: string,
  id: string,
): Promise<Override | undefined> {
  const row = await tx(overrides.name)
    .where({ id, pipeline_id: pipelineId })
    .first([...overrides.columns]);
  return row && overrides.fromRow(row);
}
