import {
  FreightChanges,
  PromotionChanges,
  StepChanges,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { assertLeased } from '../leases/leases';
import { fromJson, toJson } from '../sql/rows';

const TABLE = 'promotion_changes';
/** The position of the source commits, which belong to no step. */
const SOURCE = -1;

interface Row {
  promotion_id: string;
  position: number;
  changes: string;
}

export async function readPromotionChanges(
  tx: Knex,
  promotionId: string,
): Promise<Required<PromotionChanges>> {
  const rows = await tx<Row>(TABLE)
    .where({ promotion_id: promotionId })
    // A retry also ships what its reused steps committed.
    .unionAll(
      reusedChanges(tx)
        .where({ 's.promotion_id': promotionId })
        .select('c.position', 'c.changes'),
    )
    .orderBy('position')
    .select('position', 'changes');
  const source = rows.find(({ position }) => position === SOURCE);
  return {
    source: source ? fromJson<FreightChanges[]>(source.changes) : [],
    committed: rows
      .filter(row => row !== source)
      .map(({ changes }) => fromJson<StepChanges>(changes)),
  };
}

export async function saveSourceChanges(
  tx: Knex,
  promotionId: string,
  source: FreightChanges[],
): Promise<void> {
  await upsert(tx, promotionId, SOURCE, source);
}

/**
 * Replaces the diff of an earlier run of the step.
 *
 * @throws LeaseLostError
 */
export async function saveStepChanges(
  tx: Knex,
  promotionId: string,
  fence: number,
  changes: StepChanges,
): Promise<void> {
  await assertLeased(tx, {
    ref: { kind: 'promotion', id: promotionId },
    fence,
  });
  await upsert(tx, promotionId, changes.step, changes);
}

/** Copies diffs to the retries that reuse them, before their owner is deleted. */
export async function copyChangesToRetries(
  tx: Knex,
  pipelineId: string,
  promotionId: string,
): Promise<void> {
  const rows: Row[] = await reusedChanges(tx)
    .where({ 'c.promotion_id': promotionId })
    // Narrow the steps first, because `reused_from` has no index.
    .whereIn(
      's.promotion_id',
      tx('promotions')
        .where({ pipeline_id: pipelineId })
        .whereNotNull('retry_of')
        .select('id'),
    )
    .select('s.promotion_id', 'c.position', 'c.changes');
  for (const row of rows) {
    await tx<Row>(TABLE)
      .insert(row)
      .onConflict(['promotion_id', 'position'])
      .ignore();
  }
}

function reusedChanges(tx: Knex) {
  return tx(`${TABLE} as c`).join('promotion_steps as s', {
    's.reused_from': 'c.promotion_id',
    's.position': 'c.position',
  });
}

async function upsert(
  tx: Knex,
  promotionId: string,
  position: number,
  changes: unknown,
): Promise<void> {
  await tx<Row>(TABLE)
    .insert({ promotion_id: promotionId, position, changes: toJson(changes) })
    .onConflict(['promotion_id', 'position'])
    .merge();
}
