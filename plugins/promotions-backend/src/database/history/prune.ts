import { Knex } from 'knex';
import { oldChecks, pruneChecks } from '../gates/checks';
import { oldOverrides, pruneOverrides } from '../gates/overrides';
import { prunePlanParts } from '../gates/planParts';
import { PipelineChanges } from '../types';

/** Maximum number of rows of each kind pruned per change. */
const BATCH_SIZE = 200;

/**
 * Prunes expired rows. Runs only for changes that add such rows, which bounds
 * their growth without slowing other changes.
 */
export async function prune(
  tx: Knex,
  pipelineId: string,
  { checks, freight, overrides, planParts }: PipelineChanges,
  now: Date,
): Promise<void> {
  if (planParts) {
    await prunePlanParts(tx, pipelineId);
  }
  if (!checks && !overrides && !freight) {
    return;
  }
  // Usually there is nothing to prune, so check both tables in one query.
  const old: Array<{ kind: string }> = await tx.union([
    oldChecks(tx, pipelineId, now).select(tx.raw("'checks' as kind")),
    oldOverrides(tx, pipelineId, now).select(tx.raw("'overrides' as kind")),
  ]);
  const kinds = new Set(old.map(({ kind }) => kind));
  if (kinds.has('checks')) {
    await pruneChecks(tx, pipelineId, now, BATCH_SIZE);
  }
  if (kinds.has('overrides')) {
    await pruneOverrides(tx, pipelineId, now, BATCH_SIZE);
  }
}
