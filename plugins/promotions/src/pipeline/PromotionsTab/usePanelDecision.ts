import {
  Board,
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { companionsIn, isDecisionFor } from '../../model/freightSets';
import { rankedRequests } from '../board/requests';
import { StageDecisions, useDecisions } from '../board/useDecisions';

/**
 * Returns the decision for the stage panel: that of the selected version, else
 * of the queued one (even if a newer version exists), else the board's
 * suggestion. A member of a set is returned with the rest of its set.
 */
export function usePanelDecision(options: {
  board: Board | undefined;
  stage: BoardStage | undefined;
  /** Decisions for the selected version. */
  chosen: StageDecisions | undefined;
}): Decision | undefined {
  const { board, stage, chosen } = options;
  const suggestion = stage?.suggestion;
  const own = stage && chosen?.byStage.get(stage.name);
  const queued = chosen
    ? stage?.queue.find(({ freight }) => own && freight.includes(own.freight))
    : stage && rankedRequests(stage)[0];
  const inSet = own && !queued && companionsIn(suggestion, own.freight);
  const loaded = chosen && !inSet ? own : suggestion;
  const isLoaded = loaded && queued && isDecisionFor(loaded, queued.freight);
  const waiting = useDecisions(board, isLoaded ? undefined : queued);
  return stage && (waiting.byStage.get(stage.name) ?? loaded);
}
