import { Knex } from 'knex';
import { pendingEvents } from '../events/events';
import { IS_FAILING, selectDuePipelines } from '../scheduling/passes';
import { PipelineRow } from '../tables/pipelines';

/**
 * Returns the IDs of pipelines that are due or have unprocessed events, longest
 * waiting first. Omits those that wait for the retry of a failed pass.
 */
export async function duePipelines(
  tx: Knex,
  now: Date,
  limit: number,
): Promise<string[]> {
  const isReady = tx.raw(`(${IS_FAILING} and pass_retry_at > ?) is not true`, [
    now.getTime(),
  ]);
  const due = selectDuePipelines(tx, now)
    .where(isReady)
    .select('id', 'wake_at as since')
    .unionAll(
      pendingEvents(tx).where(isReady).select('p.id', 'e.received_at as since'),
    );
  const rows: Array<Pick<PipelineRow, 'id'>> = await tx
    .from(due.as('due'))
    .groupBy('id')
    .orderByRaw('min(since), id')
    .limit(limit)
    .select('id');
  return rows.map(({ id }) => id);
}
