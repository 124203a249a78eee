import {
  ConditionTransition,
  Page,
} from '@promotions/backstage-plugin-promotions-common';
import { NewTransition } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { newId } from '../sql/ids';
import { NEWEST_ID_FIRST, readPage } from '../sql/paging';
import {
  compact,
  inBatches,
  Millis,
  optional,
  toIso,
  toMillis,
} from '../sql/rows';
import { WHOLE_STAGE } from '../tables/conditions';
import { queueInsert } from '../sql/batchedInserts';

export interface TransitionRow {
  id: string;
  pipeline_id: string;
  stage: string;
  target: string;
  type: string;
  old_status: string | null;
  status: string;
  reason: string | null;
  message: string | null;
  source: string;
  freight_id: string | null;
  at: Millis;
}

export async function appendTransitions(
  tx: Knex,
  pipelineId: string,
  transitions: NewTransition[],
  now: Date,
): Promise<void> {
  const rows = transitions.map(({ from, condition }): TransitionRow => {
    const { stage, target = WHOLE_STAGE, type, status, source } = condition;
    return {
      id: newId(now),
      pipeline_id: pipelineId,
      stage,
      target,
      type,
      old_status: from ?? null,
      status,
      reason: condition.reason ?? null,
      message: condition.message ?? null,
      source,
      freight_id: condition.freight ?? null,
      at: toMillis(condition.lastTransitionAt),
    };
  });
  for (const batch of inBatches(rows)) {
    await queueInsert(
      tx,
      tx<TransitionRow>('condition_transitions').insert(batch),
    );
  }
}

/** Lists the transitions of a condition, newest first. */
export async function listConditionTransitions(
  tx: Knex,
  pipelineId: string,
  query: {
    stage: string;
    type: string;
    target?: string;
    limit: number;
    cursor?: string;
  },
): Promise<Page<ConditionTransition>> {
  const select = tx<TransitionRow>('condition_transitions')
    .where({
      pipeline_id: pipelineId,
      stage: query.stage,
      target: query.target ?? WHOLE_STAGE,
      type: query.type,
    })
    .select('*');
  return readPage(select, NEWEST_ID_FIRST, query, (row: TransitionRow) =>
    compact({
      id: row.id,
      at: toIso(row.at),
      from: optional(row.old_status),
      to: row.status,
      reason: optional(row.reason),
      message: optional(row.message),
      source: row.source,
      freight: optional(row.freight_id),
    }),
  );
}
