import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { keyIn, tableOfKeys } from './dialect';
import { INLINE_LIMIT } from './keptStatements';
import { IS_SET } from './promotions';
import { Part } from './readTogether';
import { promotions } from './tables/promotions';
import { Row } from './tables/Table';

const IN_FLIGHT = "phase in ('Pending', 'Running')";
const ENDED = "phase not in ('Pending', 'Running')";
const ENDED_ROLLBACK = `${ENDED} and rollback_of is not null`;

/** @internal */
export function partOfInFlight(tx: Knex, pipelineId: string): Part<Row> {
  const { columns, rows } = promotions.of(tx, pipelineId);
  return { columns, rows: rows.whereRaw(IN_FLIGHT) };
}

/**
 * The newest of each stage that has ended, the newest of each stage that went
 * back to earlier freight, and the newest of each stage and freight, of the
 * freight given or all. Sets are not found by their members: of them as many of
 * the newest are read as there is freight.
 *
 * @internal
 */
export function partOfEnded(
  tx: Knex,
  pipelineId: string,
  stages: string[],
  freight: string[] | undefined,
  mayHaveSets = false,
): Part<Row> {
  const ofEachFreight = tx('promotions')
    .where({ pipeline_id: pipelineId })
    .whereRaw(ENDED)
    .groupBy('stage', 'freight_key')
    .max({ id: 'id' })
    .as('of_each_freight');
  if (freight) {
    ofEachFreight.where(keyIn(tx, 'freight_key', freight));
  }
  const sets =
    freight && mayHaveSets
      ? [
          tx
            .from(
              tx('promotions')
                .where({ pipeline_id: pipelineId })
                .whereRaw(`${ENDED} and ${IS_SET}`)
                .orderBy('id', 'desc')
                .limit(freight.length * stages.length)
                .select('id')
                .as('sets'),
            )
            .select('id'),
        ]
      : [];
  const ofEachStage = (which: string) =>
    tx
      .from(tableOfKeys(tx, 'each_stage', stages))
      .select(
        tx('promotions as newest')
          .where('newest.pipeline_id', pipelineId)
          .whereRaw('newest.stage = each_stage.value')
          .whereRaw(which)
          .orderBy('newest.id', 'desc')
          .limit(1, INLINE_LIMIT)
          .select('newest.id')
          .as('id'),
      );
  return {
    columns: promotions.columns,
    rows: tx(promotions.name).whereIn(
      'id',
      tx
        .from(ofEachFreight)
        .select('id')
        .union([ofEachStage(ENDED), ofEachStage(ENDED_ROLLBACK), ...sets]),
    ),
  };
}

/** Newest first. @internal */
export function toEnded(rows: Row[]): Promotion[] {
  return promotions.fromRows(rows).reverse();
}
