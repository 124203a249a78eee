import { Knex } from 'knex';
import { checks } from '../tables/checks';

/** For so long an answer is kept after it was to be asked for again. */
const KEPT_MS = 24 * 60 * 60 * 1000;

/**
 * Forgets answers that have not counted for a day. What anything waits for is
 * asked again when its answer does not count any more, so these are none.
 *
 * @internal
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

/** Answers that have not counted for so long. @internal */
export function oldChecks(
  tx: Knex,
  pipelineId: string,
  now: Date,
): Knex.QueryBuilder {
  return tx(checks.name)
    .where({ pipeline_id: pipelineId })
    .where('ask_again_at', '<', now.getTime() - KEPT_MS);
}
