import { Override } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { Millis } from '../sql/rows';
import { overrides } from '../tables/overrides';
import { Row } from '../tables/Table';
import { Part } from '../sql/batchedReads';

/** For so long one that has expired is kept; then the timeline alone has it. */
const KEPT_MS = 7 * 24 * 60 * 60 * 1000;

/**
 * All that had not expired long before the pipeline was changed last: that
 * needs no clock.
 *
 * @param freight - ids of the freight that is asked about; left out: all
 * @internal
 */
export function partOfOverrides(
  tx: Knex,
  pipeline: { id: string; updated_at: Millis },
  freight: string[] | undefined,
): Part<Row> {
  const { columns, rows } = overrides.of(tx, pipeline.id, freight);
  const since = Number(pipeline.updated_at) - KEPT_MS;
  return { columns, rows: rows.where('expires_at', '>', since) };
}

/** Forgets those that expired long ago. @internal */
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

/** Those that expired so long ago. @internal */
export function oldOverrides(
  tx: Knex,
  pipelineId: string,
  now: Date,
): Knex.QueryBuilder {
  return tx(overrides.name)
    .where({ pipeline_id: pipelineId })
    .where('expires_at', '<=', now.getTime() - KEPT_MS);
}

/**
 * Undefined where it was revoked, or has been forgotten.
 *
 * Also of freight that is too old to be looked at.
 *
 * @internal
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
