import {
  Freight,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { isControlFlow } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { keyIn } from '../sql/dialect';
import { NEWEST_FIRST, newestFreight, toFreight } from '../freight/freight';
import { Selection, sortedBy } from '../sql/batchedReads';
import { TABLES } from '../tables';
import { freight } from '../tables/freight';
import { Row } from '../tables/Table';

export function selectNewestFreight(
  tx: Knex,
  pipelineId: string,
  limit: number,
): Selection<Row> {
  const columns = [...freight.columns, 'sort_key'];
  const newest = newestFreight(tx, pipelineId, limit)
    .select(columns)
    .as('newest_freight');
  return { columns, rows: tx.from(newest) };
}

/**
 * Returns the freight from {@link selectNewestFreight}, newest first, followed
 * by any older freight that is required. `whole` is true if that is all freight
 * of the pipeline.
 *
 * @param always - returns the IDs of required freight
 * @param names - IDs or aliases of requested freight
 */
export async function toSnapshotFreight(
  tx: Knex,
  pipelineId: string,
  found: Row[],
  limit: number,
  always: () => Promise<string[]>,
  names: string[] = [],
): Promise<{ freight: Freight[]; whole: boolean }> {
  const whole = found.length < limit;
  const loadedIds = new Set(found.map(row => row.id));
  const requested = whole ? [] : [...(await always()), ...names];
  const missing = requested.filter(name => !loadedIds.has(name));
  const older =
    missing.length === 0
      ? []
      : await tx<Row>(freight.name)
          .where({ pipeline_id: pipelineId })
          .where(named =>
            named
              .where(keyIn(tx, 'id', missing))
              .orWhere(keyIn(tx, 'alias', names)),
          )
          .orderBy(NEWEST_FIRST)
          .select('*');
  const newest = sortedBy(found, ['sort_key', 'id']).reverse();
  return {
    freight: await runInSlices(
      mapInSlices(
        [...newest, ...older.filter(({ id }) => !loadedIds.has(id))],
        toFreight,
      ),
    ),
    whole,
  };
}

/**
 * Selects freight that passed through a stage while it was a control-flow
 * stage. The stage now has steps, so the next promotion ends those stays.
 */
export function selectPassedFreight(
  tx: Knex,
  pipelineId: string,
  { stages }: Pipeline,
): Selection<Row> {
  const running = stages.filter(stage => !isControlFlow(stage));
  return {
    columns: ['freight_id'],
    rows: TABLES.stays
      .of(tx, pipelineId)
      .rows.whereNull('left_at')
      .whereRaw('not is_current')
      .where(
        keyIn(
          tx,
          'stage',
          running.map(({ name }) => name),
        ),
      ),
  };
}
