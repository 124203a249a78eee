import {
  Board,
  BoardStage,
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  explainStage,
  StageExplanation,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { boardFreight, findStage, Session } from '../commands/session';

/** The situation of one version in one stage. */
export interface VersionInStage {
  board: Board;
  stage: BoardStage;
  freight: FreightWithStatus;
  decision: Decision;
  explanation: StageExplanation;
}

export async function readStage(
  { client, pipeline }: Session,
  name: string,
  version: string,
): Promise<VersionInStage> {
  // Read the board first, so that the decision is at least as recent. It then never
  // waits for something that the board shows as finished.
  const board = await client.getBoard(pipeline);
  const stage = findStage(board, name);
  const freight =
    boardFreight(board).find(({ id }) => id === version) ??
    (await client.getFreight(pipeline, version));
  const query = { stage: name, freight: freight.id };
  const [decision] = (await client.getDecisions(pipeline, query)).items;
  const explanation = explainStage({
    board,
    stage,
    decision,
    freight: [freight],
  });
  return { board, stage, freight, decision, explanation };
}

/** The summary and the next action. */
export function explanationText({ summary, action }: StageExplanation): string {
  return action ? `${summary} ${action}` : summary;
}
