import { Page } from '@promotions/backstage-plugin-promotions-common';
import { Wait } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { newId } from '../sql/ids';
import { readPage } from '../sql/paging';
import { compact, fromOptionalJson, Millis, toIso } from '../sql/rows';
import { deleteRemoved } from '../tables/saveChanged';
import { WaitInStage } from '../types';
import { Changed } from '../tables';
import { Row } from '../tables/Table';
import { waits } from '../tables/waits';
import { queueInsert } from '../sql/batchedInserts';

export interface WaitRow {
  id: string;
  pipeline_id: string;
  kind: Wait['kind'];
  wait_key: string;
  since: Millis;
}

/** Leaves unchanged waits alone, so that they keep their start time. */
export async function saveWaits(
  tx: Knex,
  pipelineId: string,
  changed: Changed<Wait>[],
  now: Date,
): Promise<void> {
  await deleteRemoved(tx, pipelineId, waits, changed);
  for (const { after } of changed) {
    if (after) {
      await queueInsert(
        tx,
        tx(waits.name).insert({
          ...waits.toRow(after),
          id: newId(now),
          pipeline_id: pipelineId,
          since: now.getTime(),
        }),
      );
    }
  }
}

type ListedRow = Row & WaitRow & { entity_ref: string; labels: string | null };

/**
 * Lists the waits of one kind in active pipelines, oldest first.
 *
 * @param query - `entityRefs` restricts the list to the pipelines of these
 * entities
 */
export async function listWaits(
  tx: Knex,
  query: {
    kind: Wait['kind'];
    entityRefs?: string[];
    pipeline?: string;
    limit: number;
    cursor?: string;
  },
): Promise<Page<WaitInStage>> {
  const select = tx('waits as w')
    .join('pipelines as p', 'p.id', 'w.pipeline_id')
    .leftJoin('pipeline_stages as s', {
      's.pipeline_id': 'w.pipeline_id',
      's.stage': 'w.stage',
    })
    .whereNull('p.archived_at')
    .where('w.kind', query.kind)
    .select<ListedRow[]>('w.*', 'p.entity_ref', 's.labels');
  if (query.entityRefs !== undefined) {
    select.where(keyIn(tx, 'p.entity_ref', query.entityRefs));
  }
  if (query.pipeline !== undefined) {
    select.where('w.pipeline_id', query.pipeline);
  }
  return readPage(
    select,
    { columns: { 'w.id': 'string' }, direction: 'asc' },
    query,
    (row: ListedRow) =>
      compact({
        ...waits.fromRow(row),
        pipelineId: row.pipeline_id,
        entityRef: row.entity_ref,
        labels: fromOptionalJson<Record<string, string>>(row.labels),
        since: toIso(row.since),
      }),
  );
}
