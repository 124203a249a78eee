import { Knex } from 'knex';
import { keyIn } from '../../sql/dialect';
import { Millis, optional, toIso, toJson, toOptionalIso } from '../../sql/rows';
import { TimelineRow, toEntry } from '../timeline';
import type { TransitionRow } from '../../conditions/transitions';
import {
  ArchiveOptions,
  insertArchiveRows,
  lockRows,
  moveRows,
} from './records';

/**
 * Archives timeline entries. Keeps the newest of each stage, and the newest
 * without a stage.
 */
export async function moveTimeline(
  tx: Knex,
  selection: ArchiveOptions,
): Promise<number> {
  const { pipelineId, before, keep, limit } = selection;
  const newer = (condition: string) =>
    newerRow(tx, 'timeline', keep).whereRaw(condition);
  const old = tx('timeline as t')
    .where('t.pipeline_id', pipelineId)
    .where('t.at', '<', before)
    .where(either =>
      either
        .whereExists(newer('n.stage = t.stage'))
        .orWhere(none =>
          none.whereNull('t.stage').whereExists(newer('n.stage is null')),
        ),
    )
    .orderBy('t.id')
    .limit(limit)
    .select<TimelineRow[]>('t.*');
  const rows = await lockRows(tx, old, 't');
  return moveRows(tx, 'timeline', pipelineId, {
    kind: 'timeline',
    rows,
    record: row => ({ ...toEntry(row), id: undefined }),
  });
}

/** Archives condition transitions. Keeps the newest of each condition. */
export async function moveTransitions(
  tx: Knex,
  selection: ArchiveOptions,
): Promise<number> {
  const { pipelineId, before, keep, limit } = selection;
  const old = tx('condition_transitions as t')
    .where('t.pipeline_id', pipelineId)
    .where('t.at', '<', before)
    .whereExists(
      newerRow(tx, 'condition_transitions', keep).whereRaw(
        'n.stage = t.stage and n.target = t.target and n.type = t.type',
      ),
    )
    .orderBy('t.id')
    .limit(limit)
    .select<TransitionRow[]>('t.*');
  const rows = await lockRows(tx, old, 't');
  return moveRows(tx, 'condition_transitions', pipelineId, {
    kind: 'transition',
    rows,
    record: row => ({
      at: toIso(row.at),
      type: row.type,
      target: row.target || undefined,
      from: optional(row.old_status),
      to: row.status,
      reason: optional(row.reason),
      message: optional(row.message),
      source: row.source,
      freight: optional(row.freight_id),
    }),
  });
}

/** Selects a row `n` only if at least `count` rows are newer than `t`. */
function newerRow(tx: Knex, table: string, count: number): Knex.QueryBuilder {
  return tx(`${table} as n`)
    .whereRaw('n.pipeline_id = t.pipeline_id and n.id > t.id')
    .orderBy('n.id')
    .offset(count - 1)
    .limit(1)
    .select(tx.raw('1'));
}

interface EventRow {
  sender: string;
  event_id: string;
  received_at: Millis;
  outcome: string | null;
  settled_at: Millis | null;
}

/**
 * Archives processed events, except the newest. A replay of an archived event
 * is still rejected, because its timestamp is too old.
 */
export async function moveEvents(
  tx: Knex,
  selection: ArchiveOptions,
): Promise<number> {
  const { pipelineId, before, keep, limit } = selection;
  const newest = await tx('deployment_events')
    .where({ pipeline_id: pipelineId })
    .orderBy('received_at', 'desc')
    .offset(keep - 1)
    .first('received_at');
  if (!newest) {
    return 0;
  }
  const old = tx('deployment_events')
    .where({ pipeline_id: pipelineId })
    .whereNull('event')
    .whereNull('report')
    .where('received_at', '<', Math.min(before, Number(newest.received_at)))
    .orderBy('received_at')
    .limit(limit)
    .select<EventRow[]>('*');
  const rows = await lockRows(tx, old, 'deployment_events');
  await insertArchiveRows(
    tx,
    rows.map(row => ({
      id: JSON.stringify([row.sender, row.event_id]),
      pipeline_id: pipelineId,
      kind: 'event',
      stage: null,
      at: row.received_at,
      record: toJson({
        sender: row.sender,
        id: row.event_id,
        receivedAt: toIso(row.received_at),
        settledAt: toOptionalIso(row.settled_at),
        outcome: optional(row.outcome),
      }),
    })),
  );
  for (const sender of new Set(rows.map(row => row.sender))) {
    const ids = rows.filter(row => row.sender === sender);
    await tx('deployment_events')
      .where({ sender })
      .where(
        keyIn(
          tx,
          'event_id',
          ids.map(row => row.event_id),
        ),
      )
      .delete();
  }
  return rows.length;
}
