import type { Board } from '../../../api';
import { stageFindings } from '../../../findings/stageFindings';
import { toServingView } from '../../../serving';
import { FindingsBoard, factsOnBoard } from '../boardFindings';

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
