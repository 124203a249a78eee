import { ForgeDeploymentState } from '@promotions/backstage-plugin-promotions-node';
import { Knex } from 'knex';
import { inBatches, toJson } from '../sql/rows';
import { ForgeReports } from '../types/changes';

/** State of a deployment as last reported to the forge. */
export interface ReportProgress {
  /** The forge may have created the deployment, even if `id` is absent. */
  attempted?: boolean;
  id?: string;
  told?: ForgeDeploymentState;
  failingSince?: string;
  givenUp?: boolean;
}

/**
 * Value of `due_at`: due immediately, and again after any round in progress.
 */
export const CHANGED = 0;

/**
 * Runs in the transaction of the change, so that a crash cannot lose a report.
 */
export async function saveForgeReports(
  tx: Knex,
  pipeline: { id: string; revision: number },
  { started, stages }: ForgeReports,
): Promise<void> {
  for (const stage of new Set(started.map(item => item.stage))) {
    await tx('forge_stages')
      .insert({ pipeline_id: pipeline.id, stage })
      .onConflict(['pipeline_id', 'stage'])
      .ignore();
  }
  await tx('forge_stages')
    .where({ pipeline_id: pipeline.id })
    .whereIn('stage', stages)
    .update({ due_at: CHANGED });
  const rows = started.map(subject => ({
    pipeline_id: pipeline.id,
    stage: subject.stage,
    key: subject.deployment.key,
    revision: pipeline.revision,
    subject: toJson(subject),
    progress: toJson({}),
  }));
  for (const batch of inBatches(rows)) {
    await tx('forge_deployments')
      .insert(batch)
      .onConflict(['pipeline_id', 'stage', 'key'])
      .ignore();
  }
}
