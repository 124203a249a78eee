import { Knex } from 'knex';
import { toIso, toMillis } from '../sql/rows';

/** Returns when a stage lost its health, if it was still unhealthy at that time. */
export async function unhealthySince(
  tx: Knex,
  pipelineId: string,
  stage: string,
  at: string,
): Promise<string | undefined> {
  const row = await tx('incidents')
    .where({ pipeline_id: pipelineId, stage, kind: 'unhealthy' })
    .where(open =>
      open.whereNull('ended_at').orWhere('ended_at', '>=', toMillis(at)),
    )
    .first('started_at');
  return row && toIso(row.started_at);
}
