import {
  ConditionWatch,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { fromJson } from '../sql/rows';
import { conditions, WHOLE_STAGE } from '../tables/conditions';
import { stageWatches } from './stageWatches';

const WATCHED_SOURCE_PREFIXES = ['probe:', 'step:'];

interface ConditionRow {
  stage: string;
  target: string;
  type: string;
  source: string;
}

/**
 * Deletes the conditions of stages, targets and watches that the document no
 * longer declares. Their transitions are kept, as are the conditions that
 * external systems and promotions reported for existing stages.
 */
export async function deleteObsoleteConditions(
  tx: Knex,
  pipelineId: string,
  pipeline: Pipeline,
): Promise<void> {
  const stored = await tx(conditions.name)
    .where({ pipeline_id: pipelineId })
    .select<ConditionRow[]>('stage', 'target', 'type', 'source');
  if (stored.length === 0) {
    return;
  }
  const stages = new Map(pipeline.stages.map(stage => [stage.name, stage]));
  const watched = new Set(
    stageWatches(pipeline, await readHealthChecks(tx, pipelineId)).map(
      ({ stage, watch }) => keyOf(stage, watch),
    ),
  );
  const isObsolete = ({ stage, target, type, source }: ConditionRow) => {
    const declared = stages.get(stage);
    const hasTarget =
      target === WHOLE_STAGE ||
      declared?.targets.some(({ name }) => name === target);
    return (
      !declared ||
      !hasTarget ||
      (WATCHED_SOURCE_PREFIXES.some(prefix => source.startsWith(prefix)) &&
        !watched.has(keyOf(stage, { type, target })))
    );
  };
  for (const { stage, target, type } of stored.filter(isObsolete)) {
    await tx(conditions.name)
      .where({ pipeline_id: pipelineId, stage, target, type })
      .delete();
  }
}

/**
 * Returns the watches that steps registered, which last while their freight is
 * current.
 */
async function readHealthChecks(tx: Knex, pipelineId: string) {
  const stays = await tx('stays')
    .where({ pipeline_id: pipelineId })
    .whereRaw('is_current')
    .whereNotNull('health_checks')
    .select<Array<{ stage: string; health_checks: string }>>(
      'stage',
      'health_checks',
    );
  return stays.map(({ stage, health_checks: watches }) => ({
    stage,
    healthChecks: fromJson<ConditionWatch[]>(watches),
  }));
}

function keyOf(
  stage: string,
  { type, target }: { type: string; target?: string },
): string {
  return JSON.stringify([stage, target ?? WHOLE_STAGE, type]);
}
