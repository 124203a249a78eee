import {
  MatrixCell,
  MatrixRow,
  MatrixStage,
  promotionCreatePermission,
  STAGE_STATUSES,
} from '@promotions/backstage-plugin-promotions-common';
import { fleetEnvironment } from '@promotions/backstage-plugin-promotions-common/internal';
import { Caller } from '../../permissions/Caller';
import { FleetStage } from '../../database/fleet/types';
import { ScopedPipeline } from '../scope';
import { withBehind } from '../scope/behind';
import { ActiveFreezes } from './activeFreezes';

export async function toRow(
  pipeline: ScopedPipeline,
  caller: Caller,
  freezes: ActiveFreezes,
): Promise<MatrixRow> {
  const { id, name, title, entityRef, entityTitle, type, broken } = pipeline;
  const { documentError } = pipeline;
  const seesCauses = await caller.seesEverything(pipeline);
  const byEnvironment = new Map<string, MatrixStage[]>();
  for (const stage of pipeline.stages) {
    const environment = fleetEnvironment(stage);
    const showing = stage.stagesWithSuggestion ?? [];
    const hasNext = pipeline.visibleStages.some(it =>
      showing.includes(it.name),
    );
    const promotable =
      hasNext &&
      !['promoting', 'passesOn'].includes(stage.state) &&
      (await caller.mayInStage(promotionCreatePermission, pipeline, stage));
    byEnvironment.set(environment, [
      ...(byEnvironment.get(environment) ?? []),
      {
        ...toStage(stage, pipeline.visibleStages),
        // A cause can name a hidden stage.
        findings: seesCauses
          ? stage.findings
          : stage.findings.map(it => ({
              ...it,
              by: undefined,
              system: undefined,
              message: undefined,
            })),
        freeze: [...freezes].find(([key]) => stage.freezes?.includes(key))?.[1],
        next: hasNext ? stage.next : undefined,
        promotable: promotable || undefined,
      },
    ]);
  }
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
    documentError:
      documentError &&
      (seesCauses ? documentError : { since: documentError.since }),
    cells: [...byEnvironment].map(entry => toCell(...entry)),
  };
}

function toCell(environment: string, stages: MatrixStage[]): MatrixCell {
  const worst = Math.min(
    ...stages.map(({ state }) => STAGE_STATUSES.indexOf(state)),
  );
  return { environment, state: STAGE_STATUSES[worst], stages };
}

/**
 * Computes `behind` from visible stages only, to avoid revealing what runs in
 * hidden ones.
 */
function toStage(
  stage: FleetStage,
  visible: FleetStage[],
): Omit<MatrixStage, 'findings'> {
  const {
    name,
    state,
    unhealthy,
    rolledBack,
    rolledBackFrom,
    inGit,
    incoming,
    waiting,
  } = stage;
  return {
    name,
    state,
    unhealthy,
    rolledBack,
    rolledBackFrom,
    // Compare with every earlier stage, because the first may run a hotfix.
    ...withBehind(
      stage,
      visible.slice(
        0,
        visible.findIndex(it => it.name === name),
      ),
    ),
    ...(stage.external && { external: true }),
    ...(stage.final && { final: true }),
    inGit,
    incoming,
    waiting,
  };
}
