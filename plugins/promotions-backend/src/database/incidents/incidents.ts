import {
  Incident,
  IncidentChanges,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { toIso, toJson, toMillis } from '../sql/rows';

/**
 * Stores the start and end of incidents. Returns those that were not already
 * open for the same freight or release, so that each is reported once.
 */
export async function saveIncidents(
  tx: Knex,
  pipelineId: string,
  { started, ended }: IncidentChanges,
  now: Date,
): Promise<Incident[]> {
  for (const { stage, kind } of ended) {
    await tx('incidents')
      .where({ pipeline_id: pipelineId, stage, kind, ended_at: null })
      .update({ ended_at: now.getTime() });
  }
  const opened: Incident[] = [];
  for (const incident of started) {
    const written = await tx('incidents')
      .insert({
        pipeline_id: pipelineId,
        stage: incident.stage,
        kind: incident.kind,
        freight: toJson(incident.release ? [] : [...incident.freight].sort()),
        release_key: incident.release?.key ?? '',
        started_at: now.getTime(),
        ended_at: null,
      })
      .onConflict(['pipeline_id', 'stage', 'kind'])
      .merge()
      .whereRaw(
        'incidents.ended_at is not null or incidents.freight <> excluded.freight or incidents.release_key <> excluded.release_key',
      )
      .returning('kind');
    opened.push(...written.map(() => incident));
  }
  return opened;
}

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
