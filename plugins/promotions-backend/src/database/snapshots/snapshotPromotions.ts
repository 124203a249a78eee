import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { INLINE_LIMIT, keyIn, tableOfKeys, hasKeyIn } from '../sql/dialect';
import { IS_SET } from '../promotions/promotions';
import { Selection } from '../sql/batchedReads';
import {
  ATTEMPTED,
  IN_FLIGHT,
  INTERRUPTED,
  promotions,
  SUCCEEDED,
} from '../tables/promotions';
import { Row } from '../tables/Table';

export const FINISHED = "phase not in ('Pending', 'Running')";
const FINISHED_ROLLBACK = `${FINISHED} and rollback_of is not null`;
const HAS_END = 'finished_at is not null';

/** A promotion that was requested earlier can end later. */
const LAST_TO_END = 'finished_at desc, newest.id desc';

export function selectInFlight(tx: Knex, pipelineId: string): Selection<Row> {
  const { columns, rows } = promotions.of(tx, pipelineId);
  return { columns, rows: rows.whereRaw(IN_FLIGHT) };
}

/**
 * Selects the finished promotions that decisions need. Per stage: the latest
 * overall, and the latest automatic rollback, interrupted promotion, attempt and
 * success. Per stage and freight (the given freight, or all): the latest, alone
 * and in each set.
 */
export function selectFinished(
  tx: Knex,
  pipelineId: string,
  stages: string[],
  freight: string[] | undefined,
): Selection<Row> {
  const latestOfEach = (condition: Knex.Raw) =>
    tx
      .from(
        tx('promotions')
          .where({ pipeline_id: pipelineId })
          .whereRaw(FINISHED)
          .where(condition)
          .groupBy('freight_key', 'stage')
          .max({ id: 'id' })
          .as('of_each_freight'),
      )
      .select('id');
  const ofEachFreight = (
    freight
      ? [
          keyIn(tx, 'freight_key', freight),
          tx.raw(`${IS_SET} and ?`, [hasKeyIn(tx, 'freight', freight)]),
        ]
      : [tx.raw('true')]
  ).map(latestOfEach);
  const ofEachStage = (which: string, order = 'newest.id desc') =>
    tx
      .from(tableOfKeys(tx, 'each_stage', stages))
      .select(
        tx('promotions as newest')
          .where('newest.pipeline_id', pipelineId)
          .whereRaw('newest.stage = each_stage.value')
          .whereRaw(which)
          .orderByRaw(order)
          .limit(1, INLINE_LIMIT)
          .select('newest.id')
          .as('id'),
      );
  return {
    columns: promotions.columns,
    rows: tx(promotions.name).whereIn(
      'id',
      tx.union([
        ofEachStage(FINISHED),
        ofEachStage(HAS_END, LAST_TO_END),
        ofEachStage(FINISHED_ROLLBACK),
        ofEachStage(INTERRUPTED),
        ofEachStage(`${HAS_END} and ${ATTEMPTED}`, LAST_TO_END),
        ofEachStage(`${HAS_END} and ${SUCCEEDED}`, LAST_TO_END),
        ...(freight?.length === 0 ? [] : ofEachFreight),
      ]),
    ),
  };
}

/** Converts rows and sorts them, newest first. */
export function toFinished(rows: Row[]): Promotion[] {
  return promotions.fromRows(rows).reverse();
}
