import {
  CurrentFreight,
  Pipeline,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  isControlFlow,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { NEWEST_FIRST } from '../freight/freight';
import { IS_SET } from '../promotions/promotions';
import { Selection } from '../sql/batchedReads';
import {
  INLINE_LIMIT,
  keyIn,
  tableOfKeys,
  tableOfRows,
  forEachRow,
  isPostgres,
} from '../sql/dialect';
import { toMillis } from '../sql/rows';
import { failedRuns } from '../stageRuns/runs';
import { TABLES } from '../tables';
import { DECLARED_ORIGIN } from './recentFreight';
import { FINISHED } from './snapshotPromotions';

/*
 * Finds the freight that rules need at any age. Unless noted, a query selects
 * `freight_id`.
 */

/** Number of releases per stage and origin, among which rollbacks choose. */
export const RELEASES = ['r1', 'r2', 'r3', 'r4', 'r5'] as const;

/** The IDs of the latest releases, newest first. */
export type ReleasesRow = Record<'stage' | 'origin', string> &
  Record<(typeof RELEASES)[number], string | null>;

/** Selects the verified freight that each stage ran last. */
export function selectReleases(
  tx: Knex,
  pipelineId: string,
  places: Array<{ stage: string; origin: string }>,
): Selection<ReleasesRow> {
  const originOfRelease = tx('freight')
    .whereRaw('pipeline_id = v.pipeline_id and id = v.freight_id')
    .select('origin');
  const releases = RELEASES.map((column, n) =>
    tx('verifications as v')
      .where('v.pipeline_id', pipelineId)
      .whereRaw('v.stage = place.stage and place.origin = ?', [originOfRelease])
      .orderByRaw('coalesce(left_at, verified_at) desc, freight_id desc')
      .limit(1, INLINE_LIMIT)
      .offset(n, INLINE_LIMIT)
      .select('freight_id')
      .as(column),
  );
  const rows = places.map(({ stage, origin }) => [stage, origin]);
  return {
    columns: ['stage', 'origin', ...RELEASES],
    rows: tx.from(
      tx
        .from(tableOfRows(tx, 'place', ['stage', 'origin'], rows))
        .select('stage', 'origin', ...releases)
        .as('releases'),
    ),
  };
}

/**
 * Selects the keys of the interrupted promotions and rollbacks that have ended
 * since the current freight of their origin arrived.
 */
export function disruptionsSince(
  tx: Knex,
  pipelineId: string,
  current: CurrentFreight[],
): Knex.QueryBuilder {
  const rows = current.map(it => [
    it.stage,
    it.origin,
    `${toMillis(it.since)}`,
  ]);
  const originOfKey = tx('freight')
    .whereRaw('pipeline_id = promotions.pipeline_id and id = freight_key')
    .select('origin');
  return forEachRow(
    tx,
    tableOfRows(tx, 'entry', ['entry_stage', 'entry_origin', 'since'], rows),
    'promotions',
    tx.raw(
      `pipeline_id = ? and stage = entry_stage
        and finished_at >= cast(entry.since as bigint)
        and coalesce(desired_state, rollback_of, rollback_details) is not null
        and (${IS_SET} or entry_origin = ?)`,
      [pipelineId, originOfKey],
    ),
    'promotions_finished_idx',
  ).select('freight_key as freight_id');
}

/**
 * Selects freight that passed through a stage while it was a control-flow
 * stage, if a promotion can now end those stays.
 */
export function passedFreight(
  tx: Knex,
  pipelineId: string,
  { stages }: Pipeline,
  inFlight: Promotion[],
): Knex.QueryBuilder {
  const promotedTo = [
    ...stages.filter(stage => !isControlFlow(stage)).map(({ name }) => name),
    ...inFlight.map(({ stage }) => stage),
  ];
  return TABLES.stays
    .of(tx, pipelineId)
    .rows.whereRaw('left_at is null and not is_current')
    .where(keyIn(tx, 'stage', promotedTo))
    .select('freight_id');
}

/**
 * For each control-flow stage, selects the freight that may still pass through
 * it, and the newest that has not passed.
 */
export function passingFreight(
  tx: Knex,
  pipelineId: string,
  { stages }: Pipeline,
): Knex.QueryBuilder[] {
  const records = (table: string, names: string[]) =>
    tx(table)
      .whereRaw('pipeline_id = freight.pipeline_id and freight_id = freight.id')
      .where(keyIn(tx, 'stage', names))
      .select('stage');
  return stages.filter(isControlFlow).flatMap(({ name, freight: requests }) =>
    requests.flatMap(request => {
      const waiting = () =>
        tx('freight')
          .where({ pipeline_id: pipelineId })
          .whereRaw(`${DECLARED_ORIGIN} = ?`, [declaredOrigin(request)])
          .whereNotExists(records('verifications', [name]))
          .select('id as freight_id');
      const reaching = waiting().whereNotExists(
        records('rejections', [name, '']),
      );
      if (!request.sources.direct) {
        reaching.where(either =>
          either
            .whereExists(records('verifications', request.sources.stages))
            .orWhereExists(records('clearings', [name])),
        );
      }
      return [reaching, waiting().orderBy(NEWEST_FIRST).limit(1, INLINE_LIMIT)];
    }),
  );
}

/** Selects other rejected freight that may have the same artifacts. */
export function rejectedAlike(
  tx: Knex,
  pipelineId: string,
  ids: string[],
): Knex.QueryBuilder {
  const own = tx('freight_terms')
    .where({ pipeline_id: pipelineId })
    .where(keyIn(tx, 'freight_id', ids))
    .whereRaw("(term like 'version %' or term like 'hash %')")
    .distinct('term as own_term');
  return forEachRow(
    tx,
    tx.raw('? as own', [own]),
    'freight_terms',
    tx.raw('term = own_term and pipeline_id = ?', [pipelineId]),
    'freight_terms_term_idx',
  )
    .whereNotIn(
      'freight_id',
      tx.from(tableOfKeys(tx, 'read', ids)).select('value'),
    )
    .whereExists(
      TABLES.rejections
        .of(tx, pipelineId)
        .rows.whereRaw('freight_id = freight_terms.freight_id')
        .select('stage'),
    )
    .distinct('freight_id');
}

/**
 * Number of failures read per stage. It exceeds the number that a board shows,
 * because some of them may be resolved.
 */
const FAILURES = 22;

export interface FailureRow {
  stage: string;
  /** IDs, separated by commas as in the key of a promotion. */
  freight: string;
  /** The time of the earliest failure read. Null if there are fewer than `FAILURES`. */
  since: number | null;
}

/** Selects the latest failed promotions, failed runs and rollbacks. */
export function selectFailures(
  tx: Knex,
  pipelineId: string,
): Selection<FailureRow> {
  const failedPromotions = tx('promotions as p')
    .where({ pipeline_id: pipelineId })
    .whereRaw("phase in ('Failed', 'Errored')")
    .whereNotExists(
      tx('promotions')
        .whereRaw(
          `pipeline_id = p.pipeline_id and freight_key = p.freight_key
            and stage = p.stage and id > p.id and ${FINISHED}`,
        )
        .select('id'),
    )
    .select('stage', 'freight_key as freight_id', 'finished_at as at');
  const failures = failedPromotions.unionAll([
    failedRuns(tx, pipelineId).select(
      tx.raw('stage, freight_id, coalesce(finished_at, started_at)'),
    ),
    TABLES.rollbackMarks
      .of(tx, pipelineId)
      .rows.select('stage', 'freight_id', 'rolled_back_at'),
  ]);
  const ranked = tx
    .from(failures.as('failures'))
    .groupBy('stage', 'freight_id')
    .select(
      tx.raw(`stage, freight_id, max(at) as at,
        row_number() over (partition by stage order by max(at) desc) as "position"`),
    );
  const concat = isPostgres(tx) ? 'string_agg' : 'group_concat';
  const latest = tx
    .from(ranked.as('ranked'))
    .where('position', '<=', FAILURES)
    .groupBy('stage')
    .select(
      tx.raw(`stage, ${concat}(freight_id, ',') as freight,
        case when count(*) = ${FAILURES} then min(at) end as since`),
    );
  return {
    columns: ['stage', 'freight', 'since'],
    rows: tx.from(latest.as('latest')),
  };
}
