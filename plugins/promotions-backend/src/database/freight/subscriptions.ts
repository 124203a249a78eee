import { Knex } from 'knex';
import { Selection } from '../sql/batchedReads';
import {
  compact,
  fromJson,
  fromOptionalJson,
  Millis,
  optional,
  toJson,
  toOptionalIso,
  toOptionalJson,
  toOptionalMillis,
} from '../sql/rows';
import { SubscriptionState } from '../types';

interface SubscriptionRow {
  pipeline_id: string;
  origin: string;
  position: number;
  definition: string | null;
  cursor: string | null;
  artifacts: string;
  checked_at: Millis | null;
  error: string | null;
  failing_since: Millis | null;
  outage: string | null;
  message: string | null;
  tracked: string | null;
  excluded: string | null;
  criteria: string | null;
}

const NOTE_COLUMNS = [
  'pipeline_id',
  'origin',
  'position',
  'error',
  'failing_since',
  'outage',
  'message',
  'criteria',
] as const;

export type NotesRow = Pick<SubscriptionRow, (typeof NOTE_COLUMNS)[number]>;

export type SubscriptionNotes = Pick<
  SubscriptionState,
  | 'origin'
  | 'index'
  | 'error'
  | 'failingSince'
  | 'outage'
  | 'message'
  | 'criteria'
>;

/** Returns the subscription states, ordered by origin and index. */
export async function readSubscriptions(
  tx: Knex,
  pipelineId: string,
): Promise<SubscriptionState[]> {
  const rows = await tx<SubscriptionRow>('subscriptions')
    .where({ pipeline_id: pipelineId })
    .orderBy(['origin', 'position'])
    .select('*');
  return rows.map(row =>
    compact({
      pipelineId: row.pipeline_id,
      ...toNotes(row),
      definition: fromOptionalJson(row.definition),
      cursor: fromOptionalJson(row.cursor),
      artifacts: fromJson(row.artifacts),
      checkedAt: toOptionalIso(row.checked_at),
      tracked: fromOptionalJson(row.tracked),
      excluded: fromOptionalJson(row.excluded),
    }),
  );
}

/** Selects the columns that explain why subscriptions discover no freight. */
export function selectNotes(tx: Knex, pipelineId: string): Selection<NotesRow> {
  return {
    columns: NOTE_COLUMNS,
    rows: tx('subscriptions').where({ pipeline_id: pipelineId }),
  };
}

/** Like {@link readSubscriptions}, but only what the board shows. */
export async function readSubscriptionNotes(tx: Knex, pipelineId: string) {
  const rows = await tx<SubscriptionRow>('subscriptions')
    .where({ pipeline_id: pipelineId })
    .orderBy(['origin', 'position'])
    .select(...NOTE_COLUMNS, 'excluded');
  return rows.map(row => ({
    ...toNotes(row),
    excluded: fromOptionalJson<SubscriptionState['excluded']>(row.excluded),
  }));
}

export function toNotes(row: NotesRow): SubscriptionNotes {
  return {
    origin: row.origin,
    index: row.position,
    error: optional(row.error),
    failingSince: toOptionalIso(row.failing_since),
    outage: optional(row.outage),
    message: optional(row.message),
    criteria: fromOptionalJson(row.criteria),
  };
}

export async function saveSubscription(
  tx: Knex,
  state: SubscriptionState,
): Promise<void> {
  await tx<SubscriptionRow>('subscriptions')
    .insert({
      pipeline_id: state.pipelineId,
      origin: state.origin,
      position: state.index,
      definition: toOptionalJson(state.definition),
      cursor: toOptionalJson(state.cursor),
      artifacts: toJson(state.artifacts ?? null),
      checked_at: toOptionalMillis(state.checkedAt),
      error: state.error ?? null,
      failing_since: toOptionalMillis(state.failingSince),
      outage: state.outage ?? null,
      message: state.message ?? null,
      tracked: toOptionalJson(state.tracked),
      excluded: toOptionalJson(state.excluded),
      criteria: toOptionalJson(state.criteria),
    })
    .onConflict(['pipeline_id', 'origin', 'position'])
    .merge();
}

/** Replaces the states of all subscriptions of an origin, which may have moved. */
export async function replaceSubscriptions(
  tx: Knex,
  { pipelineId, origin }: Pick<SubscriptionState, 'pipelineId' | 'origin'>,
  states: SubscriptionState[],
): Promise<void> {
  for (const state of states) {
    await saveSubscription(tx, state);
  }
  await tx<SubscriptionRow>('subscriptions')
    .where({ pipeline_id: pipelineId, origin })
    .where('position', '>=', states.length)
    .delete();
}
