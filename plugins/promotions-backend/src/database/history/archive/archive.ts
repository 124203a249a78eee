import {
  ArchivedRecord,
  Page,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { pruneChecks } from '../../gates/checks';
import { isPostgres, keyIn } from '../../sql/dialect';
import { pruneOverrides } from '../../gates/overrides';
import { prunePlanParts } from '../../gates/planParts';
import { fromCursor, toPage } from '../../sql/paging';
import {
  compact,
  fromJson,
  Millis,
  optional,
  toIso,
  toMillis,
} from '../../sql/rows';
import { moveEvents, moveTimeline, moveTransitions } from './lists';
import { movePromotions } from './promotions';
import { ArchiveRow, lockRows } from './records';
import { moveStays, moveStepApprovals } from './releaseFacts';
import { moveRuns } from './runs';

/**
 * The order matters: a promotion is not archived while a run refers to it, and stays
 * and approvals are not archived while their freight has a run or a promotion.
 */
const MOVES = [
  moveRuns,
  movePromotions,
  moveStays,
  moveStepApprovals,
  moveTimeline,
  moveTransitions,
  moveEvents,
];

/** Returns the pipeline IDs that sort after the given one. */
export async function pipelinesAfter(
  tx: Knex,
  after: string,
  limit: number,
): Promise<string[]> {
  const rows = await tx('pipelines')
    .where('id', '>', after)
    .orderBy('id')
    .limit(limit)
    .select<Array<{ id: string }>>('id');
  return rows.map(({ id }) => id);
}

/**
 * Archives the old history of one pipeline and prunes its unused plan parts,
 * and expired check results and overrides. Returns the number of archived records.
 */
export async function archivePipeline(
  tx: Knex,
  pipelineId: string,
  options: { before: number; keep: number; limit: number; now: Date },
): Promise<number> {
  const { before, keep, limit, now } = options;
  let moved = 0;
  for (const move of MOVES) {
    if (moved < limit) {
      moved += await move(tx, {
        pipelineId,
        before,
        keep,
        limit: limit - moved,
      });
    }
  }
  // Lock the pipeline, so that no concurrent change starts to refer to a part that is pruned. Prune
  // parts before overrides, because a snapshot may still have an override that needs them.
  const pipeline = tx('pipelines').where({ id: pipelineId }).select('id');
  if ((await lockRows(tx, pipeline, 'pipelines')).length > 0) {
    await prunePlanParts(tx, pipelineId);
  }
  await pruneChecks(tx, pipelineId, now, limit);
  await pruneOverrides(tx, pipelineId, now, limit);
  return moved;
}

/** Permanently deletes archived records. */
export async function deleteArchived(
  tx: Knex,
  before: string,
  limit: number,
): Promise<number> {
  const key = ['pipeline_id', 'kind', 'id'];
  return tx<ArchiveRow>('archive')
    .whereIn(
      key,
      tx('archive')
        .where('at', '<', toMillis(before))
        .orderBy('at')
        .limit(limit)
        .select(key),
    )
    .delete();
}

/**
 * Size limit of a page, since records contain logs. A single larger record gets
 * its own page.
 */
const PAGE_BYTES = 4 * 1024 * 1024;

type ArchiveKey = Pick<ArchiveRow, 'id' | 'kind' | 'at'> & { bytes: Millis };

/** Lists archived records, newest first, up to the page size limit. */
export async function listArchive(
  tx: Knex,
  pipelineId: string,
  query: {
    kind?: ArchivedRecord['kind'];
    stages?: string[];
    limit: number;
    cursor?: string;
  },
): Promise<Page<ArchivedRecord>> {
  const select = tx<ArchiveRow>('archive')
    .where({ pipeline_id: pipelineId })
    .orderBy([
      { column: 'at', order: 'desc' },
      { column: 'id', order: 'desc' },
      { column: 'kind', order: 'desc' },
    ])
    .limit(query.limit + 1)
    .select<ArchiveKey[]>(
      'id',
      'kind',
      'at',
      tx.raw(
        isPostgres(tx)
          ? 'octet_length(record) as bytes'
          : 'length(cast(record as blob)) as bytes',
      ),
    );
  const { kind, stages, cursor } = query;
  if (kind !== undefined) {
    select.where({ kind });
  }
  if (stages !== undefined) {
    select.where(either =>
      either
        // Archived events have no stage, so a stage filter excludes them.
        .where(none => none.whereNull('stage').whereNot({ kind: 'event' }))
        .orWhere(keyIn(tx, 'stage', stages)),
    );
  }
  if (cursor !== undefined) {
    select.whereRaw(
      '(at, id, kind) < (cast(? as bigint), ?, ?)',
      fromCursor(cursor, ['number', 'string', 'string']),
    );
  }
  const keys = await select;
  const limit = Math.min(query.limit, countFitting(keys));
  const pageKeys = keys.slice(0, limit);
  const rows = await tx<ArchiveRow>('archive')
    .where({ pipeline_id: pipelineId })
    .where(
      keyIn(
        tx,
        'id',
        pageKeys.map(({ id }) => id),
      ),
    )
    .select('*');
  const found = new Map(rows.map(row => [`${row.kind} ${row.id}`, row]));
  return toPage({
    rows: keys,
    limit,
    key: row => [Number(row.at), row.id, row.kind],
    items: page =>
      page.flatMap(key => {
        const row = found.get(`${key.kind} ${key.id}`);
        return row ? [toRecord(row)] : [];
      }),
  });
}

/** Returns how many records fit on a page, at least one. */
function countFitting(keys: ArchiveKey[]): number {
  let bytes = 0;
  const tooMany = keys.findIndex(key => {
    bytes += Number(key.bytes);
    return bytes > PAGE_BYTES;
  });
  return tooMany < 0 ? keys.length : Math.max(1, tooMany);
}

function toRecord(row: ArchiveRow): ArchivedRecord {
  return compact({
    id: row.id,
    kind: row.kind,
    stage: optional(row.stage),
    at: toIso(row.at as Millis),
    record: fromJson<Record<string, unknown>>(row.record),
  });
}
