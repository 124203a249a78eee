import {
  MatrixCell,
  MatrixRow,
  MatrixStage,
  STAGE_STATUSES,
} from '@promotions/backstage-plugin-promotions-common';
import { fleetEnvironment } from '@promotions/backstage-plugin-promotions-common/engine';
import { FleetStage } from '../../database/fleet/types';
import { ScopedPipeline } from '../scope';

export function toRow(pipeline: ScopedPipeline): MatrixRow {
  const { id, name, title, entityRef, entityTitle, type, broken } = pipeline;
  const environments = new Set(pipeline.stages.map(fleetEnvironment));
  return {
    pipelineId: id,
    name,
    title,
    entityRef,
    entityTitle,
    owner: pipeline.owners[0],
    system: pipeline.systems[0],
    type,
    broken,
    cells: [...environments].map(environment => toCell(pipeline, environment)),
  };
}

function toCell(pipeline: ScopedPipeline, environment: string): MatrixCell {
  const stages = pipeline.stages
    .filter(stage => fleetEnvironment(stage) === environment)
    .map(stage => toStage(stage, pipeline.visibleStages));
  const worst = Math.min(
    ...stages.map(({ state }) => STAGE_STATUSES.indexOf(state)),
  );
  return { environment, state: STAGE_STATUSES[worst], stages };
}

/**
 * Computes `behind` from visible stages only, to avoid revealing what runs in
 * hidden ones.
 */
function toStage(stage: FleetStage, visible: FleetStage[]): MatrixStage {
  const { name, state, incoming, waiting } = stage;
  const running = visible.flatMap(other => other.current);
  const current = stage.current.map(({ newer, ...one }) => {
    const first = running.find(({ origin }) => origin === one.origin);
    return { ...one, behind: Math.max(0, newer - (first?.newer ?? newer)) };
  });
  return { name, state, current, incoming, waiting };
}
