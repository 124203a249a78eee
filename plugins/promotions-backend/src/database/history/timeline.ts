import {
  Page,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  NewTimelineEntry,
  TypedTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { keyIn } from '../sql/dialect';
import { newId } from '../sql/ids';
import { NEWEST_ID_FIRST, readPage } from '../sql/paging';
import { carries, IS_SET } from '../promotions/promotions';
import {
  compact,
  fromOptionalJson,
  inBatches,
  Millis,
  optional,
  toIso,
  toMillis,
  toOptionalJson,
} from '../sql/rows';
import { queueInsert } from '../sql/batchedInserts';

export interface TimelineRow {
  id: string;
  pipeline_id: string;
  at: Millis;
  kind: string;
  actor: string;
  stage: string | null;
  freight_id: string | null;
  promotion_id: string | null;
  message: string;
  data: string | null;
}

export async function appendTimeline(
  tx: Knex,
  pipelineId: string,
  entries: NewTimelineEntry[],
  now: Date,
): Promise<TypedTimelineEntry[]> {
  const [appended] = await appendTimelines(tx, [{ pipelineId, entries }], now);
  return appended.entries;
}

/** Appends entries to the timelines of several pipelines in one batch. */
export async function appendTimelines(
  tx: Knex,
  timelines: Array<{ pipelineId: string; entries: NewTimelineEntry[] }>,
  now: Date,
): Promise<Array<{ pipelineId: string; entries: TypedTimelineEntry[] }>> {
  const appended = timelines.map(({ pipelineId, entries }) => ({
    pipelineId,
    entries: entries.map(entry => ({ ...entry, id: newId(now) })),
  }));
  const rows = appended.flatMap(({ pipelineId, entries }) =>
    entries.map(entry => toRow(pipelineId, entry)),
  );
  for (const batch of inBatches(rows)) {
    await queueInsert(tx, tx<TimelineRow>('timeline').insert(batch));
  }
  return appended;
}

function toRow(pipelineId: string, entry: TimelineEntry): TimelineRow {
  return {
    id: entry.id,
    pipeline_id: pipelineId,
    at: toMillis(entry.at),
    kind: entry.kind,
    actor: entry.actor,
    stage: entry.stage ?? null,
    freight_id: entry.freight ?? null,
    promotion_id: entry.promotionId ?? null,
    message: entry.message,
    data: toOptionalJson(entry.data),
  };
}

/** Lists timeline entries, newest first. */
export async function listTimeline(
  tx: Knex,
  pipelineId: string,
  query: {
    limit: number;
    cursor?: string;
    stage?: string;
    stages?: string[];
    freight?: string;
  },
): Promise<Page<TypedTimelineEntry>> {
  const select = tx<TimelineRow>('timeline')
    .where({ pipeline_id: pipelineId })
    .select('*');
  if (query.stage !== undefined) {
    select.where({ stage: query.stage });
  }
  const { stages } = query;
  if (stages !== undefined) {
    select.where(either =>
      either.whereNull('stage').orWhere(keyIn(tx, 'stage', stages)),
    );
  }
  if (query.freight !== undefined) {
    // Entries about the promotion of a set name its first member only.
    const sets: string[] = await tx('promotions as p')
      .where({ pipeline_id: pipelineId })
      .whereRaw(`${IS_SET} and ${carries(tx, 'p', '?')}`, [query.freight])
      .pluck('p.id');
    select.where(either => {
      either.where({ freight_id: query.freight });
      if (sets.length > 0) {
        either.orWhere(ofSet =>
          ofSet
            .where(keyIn(tx, 'promotion_id', sets))
            .whereRaw("kind like 'promotion.%'"),
        );
      }
    });
  }
  return readPage(select, NEWEST_ID_FIRST, query, toEntry);
}

export function toEntry(row: TimelineRow): TypedTimelineEntry {
  return compact({
    id: row.id,
    at: toIso(row.at),
    kind: row.kind,
    actor: row.actor,
    stage: optional(row.stage),
    freight: optional(row.freight_id),
    promotionId: optional(row.promotion_id),
    message: row.message,
    data: fromOptionalJson<Record<string, unknown>>(row.data),
  }) as TypedTimelineEntry;
}
