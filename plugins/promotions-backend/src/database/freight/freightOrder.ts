import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { placeFreight } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { FreightRow, placeColumns, toFreight } from './freight';

/** Matches freight that has no sort key yet. */
const UNPLACED = "sort_key = ''";

/** Rows per statement. */
const AT_ONCE = 500;

/**
 * Number of earlier freight considered when computing a sort key. Matches the
 * snapshot limit.
 */
const LOOKED_AT = 5_000;

/**
 * Backfills the sort keys of freight written by an earlier release, either
 * before the migration or while running alongside this release.
 *
 * @internal
 */
export async function placeStoredFreight(knex: Knex): Promise<void> {
  if (!(await knex.schema.hasColumn('freight', 'sort_key'))) {
    return;
  }
  const pipelines: string[] = await knex('freight')
    .whereRaw(UNPLACED)
    .distinct('pipeline_id')
    .orderBy('pipeline_id')
    .pluck('pipeline_id');
  for (const pipelineId of pipelines) {
    await knex.transaction(tx => placeAll(tx, pipelineId));
  }
}

async function placeAll(tx: Knex, pipelineId: string): Promise<void> {
  const rows = await tx<FreightRow>('freight')
    .where({ pipeline_id: pipelineId })
    .orderBy(['created_at', 'id'])
    .forUpdate()
    .select('*');
  const known: Freight[] = [];
  const placed: FreightRow[] = [];
  for (const row of rows) {
    let freight = toFreight(row);
    if (row.sort_key === '') {
      freight = placeFreight(freight, known.slice(-LOOKED_AT));
      placed.push({ ...row, ...placeColumns(freight) });
    }
    known.push(freight);
  }
  for (let start = 0; start < placed.length; start += AT_ONCE) {
    await tx<FreightRow>('freight')
      .insert(placed.slice(start, start + AT_ONCE))
      .onConflict(['pipeline_id', 'id'])
      .merge(['sort_key', 'made_at']);
  }
}
