import type { Board } from '@promotions/backstage-plugin-promotions-common';
import {
  toServingView,
  FindingsBoard,
  factsOnBoard,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { stageFindings } from '../../../findings/stageFindings';

/** Completes a hand-written board with what the backend derives from its records. */
export function withFindings<B extends FindingsBoard & Pick<Board, 'stages'>>(
  board: B,
): B {
  const now = new Date(board.at ?? 0);
  const stages = board.stages.map(stage => {
    const facts = factsOnBoard(stage, board);
    return {
      ...stage,
      serving: stage.serving ?? toServingView(facts),
      findings: stage.findings ?? stageFindings(facts, now),
    };
  });
  return { ...board, stages };
}
