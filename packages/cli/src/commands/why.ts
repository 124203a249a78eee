import { Board } from '@promotions/backstage-plugin-promotions-common';
import {
  adviceOf,
  explainStage,
  findingsOf,
  namedFacts,
  needsAttention,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Io } from '../io';
import { readStage, StageView } from '../release/readStage';
import { findingText } from './findingText';
import { boardFreight, CommonOptions, findStage, runSession } from './session';

export function run(
  [pipeline, name, version]: string[],
  options: CommonOptions,
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async session => {
    const views = version
      ? [await readStage(session, name, version)]
      : suggestions(await session.client.getBoard(pipeline), name);
    session.result.stages = views.map(
      ({ board, stage, explanation, decision }) => ({
        ...explanation,
        ...namedFacts({ freight: boardFreight(board) }, stage),
        findings: findingsOf(stage, board),
        decision,
      }),
    );
    const texts = views.map(format);
    return texts.join('\n\n') || 'The pipeline has no visible stages.';
  });
}

/** Explains the suggested version of one stage, or of all final stages. */
function suggestions(board: Board, name: string | undefined) {
  const upstreams = board.stages.flatMap(stage => stage.upstreams);
  const stages =
    name === undefined
      ? board.stages.filter(stage => !upstreams.includes(stage.name))
      : [findStage(board, name)];
  return stages.map(stage => ({
    board,
    stage,
    explanation: explainStage({ board, stage }),
    decision: stage.suggestion,
  }));
}

/** A problem of the stage comes first, even if it is about another version. */
function format({
  board,
  stage,
  explanation: { summary, action, causes },
}: Pick<StageView, 'board' | 'stage' | 'explanation'>): string {
  const [first] = findingsOf(stage, board);
  const index = causes.findIndex(
    it => it.stage === stage.name && it.finding === first.kind,
  );
  const isLeading = index === 0 && action === adviceOf(first);
  const isSeparate = needsAttention(first) && !isLeading;
  const others = causes.filter((_, n) => n > 0 && !(isSeparate && n === index));
  return [
    ...(isSeparate ? [findingText(first)] : []),
    summary,
    ...others.map(cause => `  Also: ${cause.summary}`),
    ...(action ? [`  Next: ${action}`] : []),
  ].join('\n');
}
