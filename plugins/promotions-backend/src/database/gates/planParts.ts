import { StoredPlanPart } from '@promotions/backstage-plugin-promotions-common';
import { PlanBound } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { queueInsert } from '../sql/batchedInserts';
import { inBatches } from '../sql/rows';

const TABLE = 'plan_parts';

/** A plan's digest is two SHA-256 hashes in hex, joined by a dot. */
const HALVES = ['substr(plan, 1, 64)', 'substr(plan, 66)'];

/** Reads the plans of the approvals and overrides; no query without any. */
export async function readPlanParts(
  tx: Knex,
  pipelineId: string,
  bound: PlanBound[],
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

/** Deletes the parts that no approval or override refers to. */
export async function prunePlanParts(
  tx: Knex,
  pipelineId: string,
): Promise<void> {
  const unused = tx(TABLE).where({ pipeline_id: pipelineId });
  for (const table of ['approvals', 'overrides']) {
    for (const half of HALVES) {
      unused.whereNotIn(
        'digest',
        tx(table)
          .where({ pipeline_id: pipelineId })
          .whereNotNull('plan')
          .select(tx.raw(half)),
      );
    }
  }
  await unused.delete();
}

/**
 * Lists, by pipeline, the freight with approvals or overrides that an earlier
 * version stored without a plan, or mandatory gate rejections without an
 * environment.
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
        .whereNot('gate', 'like', 'step:%')
        .whereNot('gate', 'like', 'task:%'),
      withoutPlan('approvals')
        .where({ decision: 'reject', environment: null })
        .where('gate', 'like', '%/%'),
      withoutPlan('overrides').where('expires_at', '>', now.getTime()),
    ]);
  const freight = new Map<string, string[]>();
  for (const { pipeline_id: id, freight_id: freightId } of rows) {
    const ids = freight.get(id) ?? [];
    ids.push(freightId);
    freight.set(id, ids);
  }
  return freight;
}
