import { StoredPlanPart } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { queueInsert } from '../sql/batchedInserts';
import { inBatches } from '../sql/rows';
import { IS_STEP_APPROVAL } from '../tables/approvals';

const TABLE = 'plan_parts';

/** A plan's digest is two SHA-256 hashes in hex, joined by a dot. */
const HALVES = ['substr(??, 1, 64)', 'substr(??, 66)'];

/** The first condition lets the database use its partial index. */
function pendingPromotions(tx: Knex): Knex.QueryBuilder {
  return tx('promotions')
    .whereRaw("phase in ('Pending', 'Running')")
    .where({ phase: 'Pending' });
}

/** Reads the parts of the plans; no query without any. */
export async function readPlanParts(
  tx: Knex,
  pipelineId: string,
  bound: Array<{ plan?: string }>,
): Promise<{ planParts?: StoredPlanPart[] }> {
  const digests = new Set(bound.flatMap(({ plan }) => plan?.split('.') ?? []));
  return digests.size === 0
    ? {}
    : {
        planParts: await tx(TABLE)
          .where({ pipeline_id: pipelineId })
          .where(keyIn(tx, 'digest', [...digests]))
          .select('digest', 'content'),
      };
}

/** Adds parts, which older freight may have stored already. */
export async function savePlanParts(
  tx: Knex,
  pipelineId: string,
  parts: StoredPlanPart[],
): Promise<void> {
  const rows = parts.map(part => ({ ...part, pipeline_id: pipelineId }));
  for (const batch of inBatches(rows)) {
    const insert = tx(TABLE).insert(batch);
    await queueInsert(
      tx,
      insert.onConflict(['pipeline_id', 'digest']).ignore(),
    );
  }
}

/** Deletes the parts that no approval, override or pending promotion refers to. */
export async function prunePlanParts(
  tx: Knex,
  pipelineId: string,
): Promise<void> {
  const unused = tx(TABLE).where({ pipeline_id: pipelineId });
  const referrers = [
    { rows: tx('approvals'), column: 'plan' },
    { rows: tx('overrides'), column: 'plan' },
    { rows: pendingPromotions(tx), column: 'bound_plan' },
  ];
  for (const { rows, column } of referrers) {
    for (const half of HALVES) {
      unused.whereNotIn(
        'digest',
        rows
          .clone()
          .where({ pipeline_id: pipelineId })
          .whereNotNull(column)
          .select(tx.raw(half, [column])),
      );
    }
  }
  await unused.delete();
}

/**
 * Lists, by pipeline, the freight with approvals, overrides or requests that were
 * stored without a plan, or mandatory gate rejections without
 * an environment.
 */
export async function listFreightWithoutPlans(
  tx: Knex,
  now: Date,
): Promise<Map<string, string[]>> {
  const withoutPlan = (table: string) =>
    tx(table).whereNull('plan').select('pipeline_id', 'freight_id');
  const rows: Array<{ pipeline_id: string; freight_id: string }> =
    await tx.union([
      withoutPlan('approvals')
        .where({ decision: 'approve' })
        // Approvals of steps have no plan.
        .whereRaw(`not ${IS_STEP_APPROVAL}`),
      withoutPlan('approvals')
        .where({ decision: 'reject', environment: null })
        .where('gate', 'like', '%/%'),
      withoutPlan('overrides').where('expires_at', '>', now.getTime()),
      pendingPromotions(tx)
        .whereNull('bound_plan')
        .whereNotNull('environment')
        .select('pipeline_id', 'freight_key as freight_id'),
    ]);
  const freight = new Map<string, string[]>();
  for (const { pipeline_id: id, freight_id: freightId } of rows) {
    const ids = freight.get(id) ?? [];
    ids.push(freightId);
    freight.set(id, ids);
  }
  return freight;
}
