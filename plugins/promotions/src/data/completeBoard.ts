import { Board } from '@promotions/backstage-plugin-promotions-common';
import {
  actualVersion,
  withLegacyFindings,
} from '@promotions/backstage-plugin-promotions-common/engine';

/** Adds the fields that replicas of earlier versions omit during an upgrade. */
export function completeBoard(board: Board): Board {
  const freight = [...board.freight, ...(board.namedFreight ?? [])];
  const stages = board.stages.map(stage => ({
    ...stage,
    actual: stage.actual ?? actualVersion(stage, freight),
  }));
  return withLegacyFindings({ ...board, stages });
}
