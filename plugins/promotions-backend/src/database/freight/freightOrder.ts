import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { withMadeAt } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { FreightRow, orderColumns, toFreight } from './freight';

/** Matches freight that has no sort key yet. */
const WITHOUT_SORT_KEY = "sort_key = ''";

/** Rows per statement. */
const BATCH_SIZE = 500;

/**
 * Number of earlier freight considered when computing a sort key. Matches the
 * snapshot limit.
 */
const MAX_EARLIER_FREIGHT = 5_000;

/**
 * Backfills the sort keys of freight written by an earlier release, either
 * before the migration or while running alongside this release.
 */
export async function backfillSortKeys(knex: Knex): Promise<void> {
  if (!(await knex.schema.hasColumn('freight', 'sort_key'))) {
    return;
  }
  const pipelines: string[] = await knex('freight')
    .whereRaw(WITHOUT_SORT_KEY)
    .distinct('pipeline_id')
    .orderBy('pipeline_id')
    .pluck('pipeline_id');
  for (const pipelineId of pipelines) {
    await knex.transaction(tx => backfillPipeline(tx, pipelineId));
  }
}

async function backfillPipeline(tx: Knex, pipelineId: string): Promise<void> {
  const rows = await tx<FreightRow>('freight')
    .where({ pipeline_id: pipelineId })
    .orderBy(['created_at', 'id'])
    .forUpdate()
    .select('*');
  const earlier: Freight[] = [];
  const updated: FreightRow[] = [];
  for (const row of rows) {
    let freight = toFreight(row);
    if (row.sort_key === '') {
      freight = withMadeAt(freight, earlier.slice(-MAX_EARLIER_FREIGHT));
      updated.push({ ...row, ...orderColumns(freight) });
    }
    earlier.push(freight);
  }
  for (let start = 0; start < updated.length; start += BATCH_SIZE) {
    await tx<FreightRow>('freight')
      .insert(updated.slice(start, start + BATCH_SIZE))
      .onConflict(['pipeline_id', 'id'])
      .merge(['sort_key', 'made_at']);
  }
}
