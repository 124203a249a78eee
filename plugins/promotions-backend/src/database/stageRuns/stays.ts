import {
  ConditionWatch,
  CurrentFreight,
  Page,
} from '@promotions/backstage-plugin-promotions-common';
import {
  EarlierStay,
  EndedStay,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { keyIn, tableOfRows, forEachRow } from '../sql/dialect';
import { newId } from '../sql/ids';
import { readPage } from '../sql/paging';
import { fromJson, toIso, toMillis } from '../sql/rows';
import { StageHealthChecks } from '../types';
import { Changed } from '../tables';
import { Stay, stays } from '../tables/stays';
import { Row } from '../tables/Table';
import { Selection, sortedBy } from '../sql/batchedReads';
import { queueInsert } from '../sql/batchedInserts';

/**
 * Selects the current freight of each stage and origin. For a control-flow
 * stage, that is the last to pass through.
 */
export function selectCurrent(tx: Knex, pipelineId: string): Selection<Row> {
  const { columns, rows } = stays.of(tx, pipelineId);
  return { columns, rows: rows.whereRaw('is_current') };
}

export function toCurrent(rows: Row[]): CurrentFreight[] {
  return sortedBy(rows, ['stage', 'origin']).map(row => {
    const { current: _current, ...entry } = stays.fromRow(row);
    return entry;
  });
}

interface EarlierRow {
  stage: string;
  freight_id: string;
  longest: number;
  left_at: number;
}

/**
 * Selects earlier stays of freight in the stages where it may be verified next:
 * where it is current or being promoted.
 */
export function selectEarlierStays(
  tx: Knex,
  pipelineId: string,
  /** Pairs of a stage and a freight ID. */
  places: string[][],
): Selection<EarlierRow> {
  const rows = forEachRow(
    tx,
    tableOfRows(tx, 'places', ['place', 'freight'], places),
    stays.name,
    tx.raw('pipeline_id = ? and freight_id = freight and stage = place', [
      pipelineId,
    ]),
    'stays_freight_idx',
  )
    .whereNotNull('left_at')
    .groupBy('stage', 'freight_id')
    .select('stage', 'freight_id')
    .select(tx.raw('max(left_at - since) as longest'))
    .max({ left_at: 'left_at' })
    .as('earlier');
  return {
    columns: ['stage', 'freight_id', 'longest', 'left_at'],
    rows: tx.from(rows),
  };
}

export function toEarlierStays(rows: EarlierRow[]): EarlierStay[] {
  return rows.map(row => ({
    stage: row.stage,
    freight: row.freight_id,
    longestMs: row.longest,
    leftAt: toIso(row.left_at),
  }));
}

interface WatchedRow {
  id: string;
  pipeline_id: string;
  stage: string;
  origin: string;
  health_checks: string;
}

/**
 * Lists the watches that steps registered for current freight in active
 * pipelines, in order of arrival within each pipeline.
 */
export async function listHealthChecks(
  tx: Knex,
  query: { pipelineIds?: string[]; limit: number; cursor?: string },
): Promise<Page<StageHealthChecks>> {
  const select = tx('stays as s')
    .join('pipelines as p', 'p.id', 's.pipeline_id')
    .whereRaw('s.is_current and s.health_checks is not null')
    .whereNot('p.state', 'Archived')
    .select<WatchedRow[]>('s.*');
  if (query.pipelineIds !== undefined) {
    select.where(keyIn(tx, 's.pipeline_id', query.pipelineIds));
  }
  return readPage(
    select,
    {
      columns: { 's.pipeline_id': 'string', 's.id': 'string' },
      direction: 'asc',
    },
    query,
    (row: WatchedRow) => ({
      pipelineId: row.pipeline_id,
      stay: row.id,
      stage: row.stage,
      origin: row.origin,
      healthChecks: fromJson<ConditionWatch[]>(row.health_checks),
    }),
  );
}

/**
 * Writes ending stays first, so that a stage never has two current freight of
 * one origin. A stay that is no longer current keeps its other columns.
 */
export async function saveStays(
  tx: Knex,
  pipelineId: string,
  changed: Changed<Stay>[],
  ended: EndedStay[],
  now: Date,
): Promise<void> {
  const open = new Set(
    changed.flatMap(({ before }) => before ?? []).map(keyOf),
  );
  const isNew = (stay: Stay) => !open.has(keyOf(stay));
  const rowsOf = ({ stage, freight }: { stage: string; freight: string }) =>
    tx(stays.name)
      .where({ pipeline_id: pipelineId, stage, freight_id: freight })
      .whereNull('left_at');
  const started: Stay[] = [];
  for (const stay of ended) {
    if (open.delete(keyOf(stay))) {
      await rowsOf(stay).update({
        left_at: toMillis(stay.leftAt),
        is_current: false,
      });
    } else {
      started.push({ ...stay, current: false });
    }
  }
  for (const { before, after } of changed) {
    if (after && before && !isNew(after)) {
      await rowsOf(after).update(
        after.current
          ? stays.changedColumns(before, after)
          : { is_current: false },
      );
    } else if (after) {
      started.push(after);
    }
  }
  for (const stay of started) {
    await queueInsert(
      tx,
      tx(stays.name).insert({
        ...stays.toRow(stay),
        id: newId(now),
        pipeline_id: pipelineId,
      }),
    );
  }
}

function keyOf({
  stage,
  freight,
  since,
}: Pick<Stay, 'stage' | 'freight' | 'since'>): string {
  return JSON.stringify([stage, freight, toMillis(since)]);
}
