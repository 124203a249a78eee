import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { INLINE_LIMIT, keyIn, tableOfKeys } from '../sql/dialect';
import { IS_SET } from '../promotions/promotions';
import { Selection } from '../sql/batchedReads';
import { promotions } from '../tables/promotions';
import { Row } from '../tables/Table';

const IN_FLIGHT = "phase in ('Pending', 'Running')";
const FINISHED = "phase not in ('Pending', 'Running')";
const FINISHED_ROLLBACK = `${FINISHED} and rollback_of is not null`;
const SUCCEEDED = "phase = 'Succeeded'";
const INTERRUPTED = 'desired_state is not null';

/** Number of earlier releases of each stage that a snapshot always has. */
const EARLIER_RELEASES = 3;

export function selectInFlight(tx: Knex, pipelineId: string): Selection<Row> {
  const { columns, rows } = promotions.of(tx, pipelineId);
  return { columns, rows: rows.whereRaw(IN_FLIGHT) };
}

/**
 * Selects the finished promotions that decisions need. Per stage: the latest
 * overall, and the latest automatic rollback, interrupted promotion and
 * success. Per stage and freight (the given freight, or all): the latest. Sets
 * cannot be looked up by member, so the latest sets are read, as many as there
 * is freight.
 */
export function selectFinished(
  tx: Knex,
  pipelineId: string,
  stages: string[],
  freight: string[] | undefined,
  mayHaveSets = false,
): Selection<Row> {
  const ofEachFreight = tx('promotions')
    .where({ pipeline_id: pipelineId })
    .whereRaw(FINISHED)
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
                .whereRaw(`${FINISHED} and ${IS_SET}`)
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
        .union([
          ofEachStage(FINISHED),
          ofEachStage(FINISHED_ROLLBACK),
          ofEachStage(INTERRUPTED),
          ofEachStage(SUCCEEDED),
          ...sets,
        ]),
    ),
  };
}

/** Converts rows and sorts them, newest first. */
export function toFinished(rows: Row[]): Promotion[] {
  return promotions.fromRows(rows).reverse();
}

/**
 * Returns the ids of the freight that each stage received before its latest
 * promotion, so that it can be rolled back however old that freight is.
 */
export async function readEarlierReleases(
  tx: Knex,
  pipelineId: string,
  stages: string[],
): Promise<string[]> {
  const releases = Array.from({ length: EARLIER_RELEASES }, (_, n) =>
    tx('promotions as earlier')
      .where('earlier.pipeline_id', pipelineId)
      .whereRaw('earlier.stage = each_stage.value')
      .whereRaw("earlier.finished_at is not null and phase = 'Succeeded'")
      .orderByRaw('earlier.finished_at desc, earlier.id desc')
      .limit(1, INLINE_LIMIT)
      .offset(n + 1, INLINE_LIMIT)
      .select('earlier.freight_key')
      .as(`release_${n}`),
  );
  const rows: Array<Record<string, string | null>> = await tx
    .from(tableOfKeys(tx, 'each_stage', stages))
    .select(releases);
  return rows.flatMap(Object.values).flatMap(key => key?.split(',') ?? []);
}
