import { SnapshotGaps } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { NEWEST_FIRST, newestFreight } from '../freight/freight';
import { Selection } from '../sql/batchedReads';
import { INLINE_LIMIT } from '../sql/dialect';

/** An origin's name in the document. Must match `freight_recent_idx`. */
export const DECLARED_ORIGIN = 'coalesce(via, origin)';

export interface OriginRow {
  name: string;
  origin: string;
  /** The sort key of its newest freight that is not recent, if any. */
  omitted: string | null;
}

/**
 * Selects the origins that have freight, including former ones. It skips
 * through the index from one origin to the next.
 */
export function selectOrigins(
  tx: Knex,
  pipelineId: string,
  recent: number,
): Selection<OriginRow> {
  const own = () => tx('freight').where({ pipeline_id: pipelineId });
  const firstName = (rows: Knex.QueryBuilder) =>
    rows
      .orderByRaw(DECLARED_ORIGIN)
      .limit(1, INLINE_LIMIT)
      .select(tx.raw(DECLARED_ORIGIN));
  const nth = (n: number, column: string) =>
    own()
      .whereRaw(`${DECLARED_ORIGIN} = origins.name`)
      .orderBy(NEWEST_FIRST)
      .limit(1, INLINE_LIMIT)
      .offset(n, INLINE_LIMIT)
      .select(column);
  const origins = tx.raw(
    `(with recursive origins(name) as (
        select ? union all select ? from origins where name is not null
      )
      select name, ? as origin, ? as omitted from origins where name is not null
    ) as stored_origins`,
    [
      firstName(own()),
      firstName(own().whereRaw(`${DECLARED_ORIGIN} > origins.name`)),
      nth(0, 'origin'),
      nth(recent, 'sort_key'),
    ],
  );
  return { columns: ['name', 'origin', 'omitted'], rows: tx.from(origins) };
}

export function toNewestOmitted(
  rows: OriginRow[],
): SnapshotGaps['newestOmitted'] {
  return rows.flatMap(({ name, origin, omitted: order }) =>
    order === null ? [] : { name, origin, order },
  );
}

/** Selects the `freight_id` of the newest freight of each origin. */
export function recentFreight(
  tx: Knex,
  pipelineId: string,
  origins: OriginRow[],
  recent: number,
): Knex.QueryBuilder[] {
  return origins.map(({ name }) =>
    newestFreight(tx, pipelineId, recent)
      .whereRaw(`${DECLARED_ORIGIN} = ?`, [name])
      .select('id as freight_id'),
  );
}
