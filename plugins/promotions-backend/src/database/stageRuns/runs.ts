import {
  Page,
  StageRun,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { INLINE_LIMIT, keyIn, tableOfKeys } from '../sql/dialect';
import { readPage } from '../sql/paging';
import { openRuns } from './openRuns';
import { Selection, sortedBy } from '../sql/batchedReads';
import { Row } from '../tables/Table';
import { runs } from '../tables/runs';
import { listTasks } from './tasks';

/* Literals, so that the planner can use the partial indexes. */
const FAILED =
  "(state = 'Failed' or deploy = 'Failed' or verification = 'Failed' or promotion_tasks = 'Failed')";
/** Superseded before the verification that followed a failed one had ended. */
const UNRESOLVED = "last_failed_at is not null and verification = 'Deprecated'";

/**
 * Selects the runs that decisions need: those of current freight, those in
 * progress, the latest of each stage, and failed or unresolved runs that are
 * the latest of their stage and freight.
 *
 * @param freight - restricts the failed runs to these freight IDs; defaults to
 * all freight
 */
export function selectRuns(
  tx: Knex,
  pipelineId: string,
  stages: string[],
  freight: string[] | undefined,
): Selection<Row> {
  const newestOfEach = tx.from(tableOfKeys(tx, 'each_stage', stages)).select(
    tx('stage_runs as newest')
      .where('newest.pipeline_id', pipelineId)
      .whereRaw('newest.stage = each_stage.value')
      .orderBy([
        { column: 'newest.started_at', order: 'desc' },
        { column: 'newest.id', order: 'desc' },
      ])
      .limit(1, INLINE_LIMIT)
      .select('newest.id')
      .as('id'),
  );
  const failed = [FAILED, UNRESOLVED].map(predicate => {
    const ids = failedRuns(tx, pipelineId, predicate).select('failed.id');
    return freight ? ids.where(keyIn(tx, 'failed.freight_id', freight)) : ids;
  });
  return {
    columns: runs.columns,
    rows: tx(runs.name).whereIn(
      'id',
      openRuns(tx, pipelineId).union([newestOfEach, ...failed]),
    ),
  };
}

/** Selects the failed runs that are the latest of their stage and freight. */
export function failedRuns(
  tx: Knex,
  pipelineId: string,
  predicate = FAILED,
): Knex.QueryBuilder {
  return tx('stage_runs as failed')
    .where('failed.pipeline_id', pipelineId)
    .whereRaw(predicate)
    .whereNotExists(
      tx('stage_runs as later')
        .whereRaw(
          'later.pipeline_id = failed.pipeline_id and later.stage = failed.stage and later.freight_id = failed.freight_id',
        )
        .whereRaw(
          '(later.started_at, later.id) > (failed.started_at, failed.id)',
        )
        .select(tx.raw('1')),
    );
}

/** Converts rows and sorts them, newest first. */
export function toRuns(rows: Row[]): StageRun[] {
  return sortedBy(rows, ['started_at', 'id'])
    .reverse()
    .map(row => runs.fromRow(row));
}

/** Reads a run with the tasks of all its rounds. */
export async function getRun(
  tx: Knex,
  id: string,
): Promise<
  { pipelineId: string; run: StageRun; tasks: StageTask[] } | undefined
> {
  const row = await tx(runs.name).where({ id }).first();
  return (
    row && {
      pipelineId: row.pipeline_id,
      run: runs.fromRow(row),
      tasks: await listTasks(tx, id),
    }
  );
}

/** Lists runs, newest first. */
export async function listRuns(
  tx: Knex,
  pipelineId: string,
  query: {
    stage?: string;
    stages?: string[];
    freight?: string;
    promotionId?: string;
    limit: number;
    cursor?: string;
  },
): Promise<Page<StageRun>> {
  const select = tx(runs.name).where({ pipeline_id: pipelineId }).select('*');
  if (query.stage !== undefined) {
    select.where({ stage: query.stage });
  }
  if (query.stages !== undefined) {
    select.where(keyIn(tx, 'stage', query.stages));
  }
  if (query.freight !== undefined) {
    select.where({ freight_id: query.freight });
  }
  if (query.promotionId !== undefined) {
    select.where({ promotion_id: query.promotionId });
  }
  return readPage(
    select,
    { columns: { started_at: 'number', id: 'string' }, direction: 'desc' },
    query,
    (row: Row) => runs.fromRow(row),
  );
}
