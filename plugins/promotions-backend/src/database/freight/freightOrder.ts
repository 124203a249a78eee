import {
  Freight,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { originOrder, withMadeAt } from '../../planner/versions/placement';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { fromOptionalJson, inBatches } from '../sql/rows';
import { FreightRow, orderColumns, toFreight } from './freight';
import { holdOvertakenStages, PlacedFreight } from './overtakenStages';

/**
 * Number of earlier freight considered when computing a sort key. Matches the
 * snapshot limit.
 */
const MAX_EARLIER_FREIGHT = 5_000;

/** Reorders the pipelines whose freight a migration has marked as not placed. */
export async function backfillSortKeys(knex: Knex): Promise<void> {
  const pipelines: string[] = await knex('freight')
    // Must match the predicate of the partial index.
    .whereRaw('not is_placed')
    .distinct('pipeline_id')
    .orderBy('pipeline_id')
    .pluck('pipeline_id');
  for (const id of pipelines) {
    await knex.transaction(async tx => {
      const row = await tx('pipelines')
        .where({ id })
        .forUpdate()
        .first('document');
      const pipeline = fromOptionalJson<Pipeline>(row?.document ?? null);
      const { placed, hasMoved } = await reorderFreight(tx, id, pipeline);
      const isHeld = await holdOvertakenStages(tx, id, placed);
      if (hasMoved || isHeld) {
        // Invalidates cached snapshots, and passes that read the old order.
        await tx('pipelines').where({ id }).increment('revision');
      }
    });
  }
}

/**
 * Reorders stored freight if a new document changes the order of an origin. The
 * caller must have locked the pipeline and incremented its revision.
 *
 * @param before - the previous document, as JSON
 */
export async function reorderIfChanged(
  tx: Knex,
  pipelineId: string,
  before: string | null | undefined,
  after: Pipeline,
): Promise<void> {
  const previous = fromOptionalJson<Pipeline>(before ?? null);
  const isChanged =
    previous &&
    after.origins.some(
      origin => originOrder(origin) !== orderIn(previous, origin.name),
    );
  if (isChanged) {
    await reorderFreight(tx, pipelineId, after);
  }
}

function orderIn(pipeline: Pipeline | undefined, origin: string) {
  return originOrder(pipeline?.origins.find(({ name }) => name === origin));
}

/** Places all freight again, in order of creation. */
async function reorderFreight(
  tx: Knex,
  pipelineId: string,
  pipeline: Pipeline | undefined,
): Promise<{ placed: PlacedFreight[]; hasMoved: boolean }> {
  const rows = await tx<FreightRow>('freight')
    .where({ pipeline_id: pipelineId })
    .orderBy(['created_at', 'id'])
    .select('*');
  const earlier: Freight[] = [];
  let hasMoved = false;
  const updated = await runInSlices(
    mapInSlices(rows, row => {
      const stored = toFreight(row);
      const freight = withMadeAt(
        stored,
        earlier.slice(-MAX_EARLIER_FREIGHT),
        orderIn(pipeline, stored.origin),
      );
      earlier.push(freight);
      hasMoved ||= freight !== stored;
      const columns = orderColumns(freight);
      return row.is_placed && row.sort_key === columns.sort_key
        ? []
        : { ...row, ...columns };
    }),
  );
  for (const batch of inBatches(updated.flat())) {
    await tx('freight')
      .insert(batch)
      .onConflict(['pipeline_id', 'id'])
      .merge(['sort_key', 'made_at', 'is_placed']);
  }
  const placed = rows.map((row, n) => ({
    freight: earlier[n],
    previousKey: row.sort_key,
  }));
  return { placed, hasMoved };
}
