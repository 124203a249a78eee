import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { fromJson } from '../sql/rows';
import { RECENT_PROMOTIONS } from './versionFields';

/** Reads the decisions under which promotions started, by promotion ID. */
export async function readDecisions(
  tx: Knex,
  ids: string[],
): Promise<Map<string, Decision>> {
  const rows = await tx('promotions')
    .where(keyIn(tx, 'id', ids))
    .select<Array<{ id: string; decision: string }>>('id', 'decision');
  return new Map(rows.map(row => [row.id, fromJson<Decision>(row.decision)]));
}

/** Lists the policies whose requirements applied to a stage's latest promotions. */
export async function listAppliedPolicies(
  tx: Knex,
  pipelineId: string,
  stage: string,
): Promise<string[]> {
  const decisions: string[] = await tx('promotions')
    .where({ pipeline_id: pipelineId, stage })
    .orderBy('id', 'desc')
    .limit(RECENT_PROMOTIONS)
    .pluck('decision');
  return decisions
    .flatMap(it => fromJson<Decision>(it).requirements)
    .flatMap(({ policy }) => policy ?? []);
}
