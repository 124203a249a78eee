import { Knex } from 'knex';
import { toOptionalIso } from '../sql/rows';
import { PipelineRow } from '../tables/pipelines';

const MIN_RETRY_DELAY_MS = 1_000;
const MAX_RETRY_DELAY_MS = 5 * 60_000;

/** SQL condition for a pipeline whose last pass has failed, and that is still due. */
export const IS_FAILING =
  'pass_failing_since is not null and wake_at is not null';

/** Selects the pipelines that are due for a pass, which needs a valid document. */
export function selectDuePipelines(tx: Knex, now: Date): Knex.QueryBuilder {
  return tx('pipelines')
    .where('wake_at', '<=', now.getTime())
    .whereNotNull('document');
}

/** Returns the earliest `wakeAt`, optionally only after the given time. */
export async function nextWakeAt(
  tx: Knex,
  after?: Date,
): Promise<string | undefined> {
  const query = tx<PipelineRow>('pipelines')
    .whereNotNull('wake_at')
    .orderBy('wake_at');
  if (after) {
    query.where('wake_at', '>', after.getTime());
  }
  const row = await query.first('wake_at');
  return row ? toOptionalIso(row.wake_at) : undefined;
}

/**
 * Keeps a pipeline due after a failed pass, and delays its retry by as long as
 * it has been failing, so that the delay doubles each time. Only scans observe
 * the delay: a change to the pipeline still runs a pass at once.
 */
export async function recordFailedPass(
  tx: Knex,
  id: string,
  now: Date,
): Promise<void> {
  const at = now.getTime();
  const failing = await tx<PipelineRow>('pipelines')
    .where({ id })
    .whereRaw(IS_FAILING)
    .forUpdate()
    .first('pass_failing_since');
  const since = Number(failing?.pass_failing_since ?? at);
  const delayMs = Math.min(
    Math.max(at - since, MIN_RETRY_DELAY_MS),
    MAX_RETRY_DELAY_MS,
  );
  await tx<PipelineRow>('pipelines')
    .where({ id })
    .update({
      wake_at: wakeNoLaterThan(tx, now),
      pass_failing_since: since,
      pass_retry_at: at + delayMs,
    });
}

/** The new value of `wake_at` for a pipeline that becomes due, unless it already is. */
export function wakeNoLaterThan(tx: Knex, now: Date): Knex.Raw {
  return tx.raw(
    'case when wake_at < cast(? as bigint) then wake_at else cast(? as bigint) end',
    [now.getTime(), now.getTime()],
  );
}
