import { Knex } from 'knex';
import { isPostgres, rowsOf, tableOfRows } from '../sql/dialect';
import { Observation } from '../types';
import { conditions } from '../tables/conditions';
import { Row } from '../tables/Table';
import { WATCH_REVISION } from './watchRevision';

const KEY = ['pipeline_id', ...conditions.keyColumns];

/**
 * Columns that change when a condition is observed again with the same content.
 */
const TIME_COLUMNS = ['observed_at', 'expires_at'];

/** Columns that follow from earlier observations. */
const HISTORY_COLUMNS = [
  'last_transition_at',
  'healthy_until',
  'down_since',
  'unhealthy_since',
];

/**
 * Columns that hold the content of a condition. No decision depends on the
 * observation time alone.
 */
const CONTENT_COLUMNS = conditions.columns.filter(
  column => ![...KEY, ...TIME_COLUMNS, ...HISTORY_COLUMNS].includes(column),
);

/**
 * Whether work may be waiting for the next observation of the condition `known`.
 * Steps and tasks can wait for a condition of another stage.
 */
const IS_AWAITED = `(exists (select 1 from stage_runs
    where pipeline_id = known.pipeline_id and state = 'Progressing'
      and (stage = known.stage or 'Progressing' in (verification, promotion_tasks)))
  or exists (select 1 from promotions
    where pipeline_id = known.pipeline_id and phase = 'Running'
      and (stage = known.stage and known.observed_at < started_at
        or exists (select 1 from promotion_steps
          where promotion_id = promotions.id and state = 'Running'
            and uses in ('wait-for-condition', 'wait-for-deployment')))))`;

/**
 * Extends the expiry of unchanged conditions without a pass, since no decision
 * is affected. Uses one conditional write for the whole batch.
 *
 * A condition is left to a pass if it changed, if work may be waiting
 * for it, if a pass has it locked, or if less
 * than a third of its lifetime remains (a pass may be about to expire it).
 *
 * @returns whether each condition was extended
 */
export async function extendConditions(
  tx: Knex,
  observations: Observation[],
): Promise<boolean[]> {
  const rows = observations.map(
    ({ pipelineId, watchRevision, condition }): Row => ({
      pipeline_id: pipelineId,
      watch_revision: watchRevision,
      ...conditions.toRow(condition),
    }),
  );
  const columns = [
    ...KEY,
    ...CONTENT_COLUMNS,
    ...TIME_COLUMNS,
    'watch_revision',
  ];
  const postgres = isPostgres(tx);
  const same = (column: string) =>
    `known.${column} ${
      postgres ? 'is not distinct from' : 'is'
    } found.${column}`;
  const extended = await rowsOf<Row>(
    tx,
    `with again as (
      select ${KEY.map(column => `known.${column}`).join(', ')},
        cast(found.observed_at as bigint) as observed_at,
        cast(found.expires_at as bigint) as expires_at
      from ? ${postgres ? '' : 'cross '}join conditions as known
        on ${KEY.map(column => `known.${column} = found.${column}`).join(
          ' and ',
        )}
      where ${CONTENT_COLUMNS.map(same).join(' and ')}
        and known.observed_at <= cast(found.observed_at as bigint)
        and (known.expires_at is null) = (found.expires_at is null)
        and (known.expires_at is null or 3 * known.expires_at
          > 2 * cast(found.observed_at as bigint) + cast(found.expires_at as bigint))
        and cast(found.watch_revision as integer) =
          (select ${WATCH_REVISION} from pipelines where id = known.pipeline_id)
        and not ${IS_AWAITED}
      ${postgres ? 'for update of known skip locked' : ''}
    )
    update conditions set
      observed_at = again.observed_at, expires_at = again.expires_at
    from again
    where ${KEY.map(column => `conditions.${column} = again.${column}`).join(
      ' and ',
    )}
    returning ${KEY.map(column => `conditions.${column}`).join(', ')}`,
    [
      tableOfRows(
        tx,
        'found',
        columns,
        rows.map(row =>
          columns.map(column =>
            row[column] === null ? null : String(row[column]),
          ),
        ),
      ),
    ],
  );
  const keys = new Set(extended.map(keyOf));
  return rows.map(row => keys.has(keyOf(row)));
}

/**
 * Lookahead window, long enough for several attempts. Pipelines that are
 * already due are not postponed, because they may be due for another reason.
 */
const LOOKAHEAD_MS = 2 * 60_000;

/**
 * Postpones the wake-up of pipelines that are only waiting for a condition to
 * expire in the next few minutes, if that condition has been extended.
 *
 * Needed because `extendConditions` does not update pipelines.
 */
export async function postponeWakeUps(tx: Knex, now: Date): Promise<void> {
  await tx.raw(
    `with resting as (
      select id, rests_until, (
        select min(expires_at) from conditions where pipeline_id = pipelines.id
      ) as expiry
      from pipelines
      where archived_at is null and wake_at > ? and wake_at <= ?
        and wake_at = expiry_at
      ${isPostgres(tx) ? 'for update skip locked' : ''}
    )
    update pipelines set
      wake_at = case when resting.rests_until < expiry
        then resting.rests_until else expiry end,
      expiry_at = case when resting.rests_until < expiry then null else expiry end
    from resting
    where pipelines.id = resting.id and expiry > wake_at`,
    [now.getTime(), now.getTime() + LOOKAHEAD_MS],
  );
}

function keyOf(row: Row): string {
  return JSON.stringify(KEY.map(column => row[column]));
}
