import { PromotionFacts } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { isPostgres } from '../sql/dialect';
import { queueInsert } from '../sql/batchedInserts';
import { Selection } from '../sql/batchedReads';
import { fromJson, inBatches, toJson } from '../sql/rows';
import { PipelineChanges, WorkRef } from '../types';

const TABLE = 'pinned_inputs';

export async function savePinnedInputs(
  tx: Knex,
  pinned: NonNullable<PipelineChanges['pinnedInputs']>,
): Promise<void> {
  const rows = pinned.map(({ work: { kind, id }, facts }) => ({
    work_id: id,
    promotion_id: kind === 'promotion' ? id : null,
    task_id: kind === 'task' ? id : null,
    inputs: toJson(facts),
  }));
  for (const batch of inBatches(rows)) {
    await queueInsert(tx, tx(TABLE).insert(batch));
  }
}

export function selectPinnedInputs(
  tx: Knex,
  work: WorkRef | undefined,
): Selection<{ inputs: string }> {
  const rows = tx(TABLE).where({ work_id: work?.id ?? '' });
  return { columns: ['inputs'], rows };
}

/**
 * Changes the pinned inputs of the work, if it has any.
 *
 * Locks the row, because the tasks of a promotion run in parallel.
 */
export async function changePinnedInputs(
  tx: Knex,
  work: WorkRef,
  change: (facts: PromotionFacts) => PromotionFacts,
): Promise<void> {
  const { rows } = selectPinnedInputs(tx, work);
  const select = rows.clone().first('inputs');
  const row = await (isPostgres(tx) ? select.forUpdate() : select);
  if (row) {
    const facts = change(fromJson<PromotionFacts>(row.inputs));
    await rows.update({ inputs: toJson(facts) });
  }
}
