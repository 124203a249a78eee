import { Knex } from 'knex';

/**
 * Selects the IDs of runs that are in progress or belong to current freight.
 */
export function openRuns(tx: Knex, pipelineId: string): Knex.QueryBuilder {
  const ofCurrent = tx('stays as s')
    .join('stage_runs as r', join =>
      join
        .on('r.pipeline_id', 's.pipeline_id')
        .on('r.stage', 's.stage')
        .on('r.started_at', 's.since')
        .on('r.freight_id', 's.freight_id'),
    )
    .where('s.pipeline_id', pipelineId)
    .whereRaw('s.is_current')
    .select('r.id');
  const inProgress = tx('stage_runs')
    .where({ pipeline_id: pipelineId })
    .whereRaw("state = 'Progressing'")
    .select('id');
  return ofCurrent.union([inProgress]);
}
