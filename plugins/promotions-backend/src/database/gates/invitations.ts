import { Incident } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { fromJson } from '../sql/rows';
import { incidents } from '../tables/incidents';
import { Row } from '../tables/Table';

/** An approval that is waited for, with the users who were invited to give it. */
export interface Invitation extends Incident {
  pipelineId: string;
  entityRef: string;
  entity: Record<string, unknown>;
}

/**
 * Lists the approvals to which the user was invited, and those that name no
 * approvers, whose invitation goes to groups.
 *
 * @param pipelineId - Optional. Defaults to all pipelines.
 */
export async function listInvitations(
  tx: Knex,
  userRef: string,
  pipelineId?: string,
): Promise<Invitation[]> {
  // `like` only narrows the rows: a `_` in the name also matches other users.
  const pattern = `%"${userRef}"%`;
  const rows = await tx('waits as w')
    .join(`${incidents.name} as i`, {
      'i.pipeline_id': 'w.pipeline_id',
      'i.stage': 'w.stage',
    })
    .join('pipelines as p', 'p.id', 'w.pipeline_id')
    .where({ 'w.kind': 'approval', ...(pipelineId && { 'p.id': pipelineId }) })
    .whereNull('p.archived_at')
    .whereRaw("i.kind = 'approval/' || w.freight_id || '/' || w.gate")
    .whereRaw("(i.notified = '[]' or i.notified like ? or i.denied like ?)", [
      pattern,
      pattern,
    ])
    .select<Row[]>('i.*', 'p.entity_ref', 'p.entity');
  return rows
    .map(row => ({
      ...incidents.fromRow(row),
      pipelineId: String(row.pipeline_id),
      entityRef: String(row.entity_ref),
      entity: fromJson<Record<string, unknown>>(String(row.entity)),
    }))
    .filter(
      ({ notified, denied }) =>
        notified?.length === 0 ||
        notified?.includes(userRef) ||
        denied?.includes(userRef),
    );
}
