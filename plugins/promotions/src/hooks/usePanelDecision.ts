import {
  Board,
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { companionsIn, isAbout } from '../lib/together';
import { StageDecisions, useDecisions } from './useDecisions';

/**
 * What the panel of a stage is about: the version that somebody has chosen;
 * else the one that waits to come, though a newer one may be there by now; else
 * what the board suggests. A member of a set comes with the others.
 */
export function usePanelDecision(options: {
  board: Board | undefined;
  stage: BoardStage | undefined;
  /** Of the version that somebody has chosen. */
  chosen: StageDecisions | undefined;
}): Decision | undefined {
  const { board, stage, chosen } = options;
  const suggestion = stage?.suggestion;
  const own = stage && chosen?.byStage.get(stage.name);
  const waits = chosen
    ? stage?.queue.find(({ freight }) => own && freight.includes(own.freight))
    : stage?.queue[0];
  const inSet = own && !waits && companionsIn(suggestion, own.freight);
  const known = chosen && !inSet ? own : suggestion;
  const isKnown = known && waits && isAbout(known, waits.freight);
  const waiting = useDecisions(board, isKnown ? undefined : waits);
  return stage && (waiting.byStage.get(stage.name) ?? known);
}
