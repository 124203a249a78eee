import {
  PendingEvent,
  SettledEvent,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { EVENTS_IN_SNAPSHOT } from '../../planner/pass/events';
import { INLINE_LIMIT, keyIn, tableOfRows } from '../sql/dialect';
import { fromJson, Millis, toJson } from '../sql/rows';
import { Selection } from '../sql/batchedReads';

interface EventRow {
  sender: string;
  event_id: string;
  pipeline_id: string;
  received_at: Millis;
  /** JSON. Set from the report's resolution until a pass has processed it. */
  event: string | null;
  outcome: string | null;
  settled_at: Millis | null;
  position: string | null;
}

/** A literal, so that the planner can use the partial index. */
const PENDING = 'event is not null';

/**
 * Selects unprocessed events. A pipeline is due while it has any, even if a
 * concurrent writer has reset its wake-up time.
 */
export function pendingEvents(tx: Knex): Knex.QueryBuilder {
  return (
    tx('deployment_events as e')
      .join('pipelines as p', 'p.id', 'e.pipeline_id')
      .whereRaw(`e.${PENDING}`)
      // Events of an archived pipeline wait until it is restored.
      .whereNull('p.archived_at')
  );
}

/** Returns whether each event has been received before. */
export async function findDuplicateEvents(
  tx: Knex,
  events: Array<Pick<PendingEvent, 'sender' | 'id'>>,
): Promise<boolean[]> {
  const known = new Set<string>();
  for (const sender of new Set(events.map(event => event.sender))) {
    const ids = events.filter(e => e.sender === sender).map(({ id }) => id);
    const rows = await tx<EventRow>('deployment_events')
      .where({ sender })
      .where(keyIn(tx, 'event_id', ids))
      .select('event_id');
    rows.forEach(row => known.add(toJson([sender, row.event_id])));
  }
  return events.map(({ sender, id }) => known.has(toJson([sender, id])));
}

/** Selects the oldest pending events. */
export function selectPendingEvents(
  tx: Knex,
  pipelineId: string,
): Selection<Pick<EventRow, 'position' | 'event'>> {
  const first = tx('deployment_events')
    .where({ pipeline_id: pipelineId })
    .whereRaw(PENDING)
    .orderBy('position')
    .limit(EVENTS_IN_SNAPSHOT, INLINE_LIMIT)
    .select('position', 'event')
    .as('first_events');
  return { columns: ['position', 'event'], rows: tx.from(first) };
}

/** Converts rows and sorts them in arrival order. */
export function toPendingEvents(
  rows: Array<Pick<EventRow, 'position' | 'event'>>,
): PendingEvent[] {
  return [...rows]
    .sort((a, b) => ((a.position ?? '') < (b.position ?? '') ? -1 : 1))
    .map(({ event }) => fromJson<PendingEvent>(event ?? ''));
}

/** Marks events as processed, in one statement. */
export async function settleEvents(
  tx: Knex,
  settled: SettledEvent[],
  now: Date,
): Promise<void> {
  if (settled.length === 0) {
    return;
  }
  await tx.raw(
    `update deployment_events
      set event = null, outcome = settled.message, settled_at = ?
      from ?
      where deployment_events.sender = settled.sender
        and deployment_events.event_id = settled.id`,
    [
      now.getTime(),
      tableOfRows(
        tx,
        'settled',
        ['sender', 'id', 'message'],
        settled.map(({ sender, id, message }) => [sender, id, message]),
      ),
    ],
  );
}
