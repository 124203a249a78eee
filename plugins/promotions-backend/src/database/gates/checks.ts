import { Knex } from 'knex';
import { checks } from '../tables/checks';

/** How long a result is retained after it was due for a refresh. */
const RETENTION_MS = 24 * 60 * 60 * 1000;

/**
 * Deletes check results that expired more than a day ago. Results that
 * something is waiting for are refreshed when they expire, so they are never
 * deleted.
 */
export async function pruneChecks(
  tx: Knex,
  pipelineId: string,
  now: Date,
  limit: number,
): Promise<void> {
  await tx(checks.name)
    .whereIn(
      ['pipeline_id', ...checks.keyColumns],
      oldChecks(tx, pipelineId, now)
        .orderBy('ask_again_at')
        .limit(limit)
        .select('pipeline_id', ...checks.keyColumns),
    )
    .delete();
}

/** Selects the results that are past the retention period. */
export function oldChecks(
  tx: Knex,
  pipelineId: string,
  now: Date,
): Knex.QueryBuilder {
  return tx(checks.name)
    .where({ pipeline_id: pipelineId })
    .where('ask_again_at', '<', now.getTime() - RETENTION_MS);
}
