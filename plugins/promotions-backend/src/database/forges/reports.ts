import {
  ForgeDeployment,
  ForgeDeploymentState,
} from '@promotions/backstage-plugin-promotions-node';
import { Knex } from 'knex';
import { inBatches, toJson } from '../sql/rows';

/** What is certain of a deployment of a forge when its promotion starts. */
export interface ReportSubject {
  stage: string;
  promotionId: string;
  /** That of the stage, which decides on grants; not the name in the forge. */
  stageEnvironment?: string;
  freight: string;
  version: string;
  repository: string;
  deployment: Omit<ForgeDeployment, 'state' | 'description' | 'url'>;
}

/** How far the forge knows of it. */
export interface ReportProgress {
  /** The forge may have created it, even if there is no id. */
  attempted?: boolean;
  id?: string;
  told?: ForgeDeploymentState;
  failingSince?: string;
  givenUp?: boolean;
}

/** What a change of a pipeline means for forges. */
export interface ForgeReports {
  started: ReportSubject[];
  /** Those in which a deployment may have come into another state. */
  stages: string[];
}

/** As `due_at`: due at once, and once more if somebody is at it. */
export const CHANGED = 0;

/** Written with the change itself, so that no crash loses it. */
export async function saveForgeReports(
  tx: Knex,
  pipeline: { id: string; revision: number },
  { started, stages }: ForgeReports,
): Promise<void> {
  for (const stage of new Set(started.map(one => one.stage))) {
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
