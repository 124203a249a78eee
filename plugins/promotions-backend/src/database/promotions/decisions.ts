import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { fromJson } from '../sql/rows';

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
