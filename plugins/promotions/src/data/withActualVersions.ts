import { Board } from '@promotions/backstage-plugin-promotions-common';
import { actualVersion } from '@promotions/backstage-plugin-promotions-common/engine';

/** Adds `actual`, which replicas of 1.0.0 omit during an upgrade. */
export function withActualVersions(board: Board): Board {
  const freight = [...board.freight, ...(board.namedFreight ?? [])];
  const stages = board.stages.map(stage => ({
    ...stage,
    actual: stage.actual ?? actualVersion(stage, freight),
  }));
  return { ...board, stages };
}
