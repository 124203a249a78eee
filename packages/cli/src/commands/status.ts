import {
  Board,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  AUTOMATION_PAUSED,
  describeStage,
  explainStage,
  namedFacts,
  stageState,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Io } from '../io';
import {
  boardFreight,
  CommonOptions,
  runSession,
  versionSummary,
} from './session';

export function run(
  [pipeline]: string[],
  options: CommonOptions,
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async session => {
    const board = await session.client.getBoard(pipeline);
    const stages = board.stages.map(stage => stageSummary(board, stage));
    const { automationPaused } = board;
    Object.assign(session.result, {
      pipeline: board.pipeline,
      automationPaused,
      stages,
    });
    const { entityRef, name, state, document } = board.pipeline;
    const title = `Pipeline ${name} of ${entityRef}: ${state}`;
    if (options.json) {
      return title;
    }
    const rows = stages.map(stage => [
      stage.name,
      stage.actual?.version ?? 'unknown',
      stage.label,
      details(stage),
    ]);
    return [
      title,
      ...(automationPaused ? [`  ${AUTOMATION_PAUSED}`] : []),
      ...document.errors.map(
        ({ line, message }) =>
          `  ${line > 0 ? `Line ${line}: ` : ''}${message}`,
      ),
      '',
      ...table([['STAGE', 'VERSION', 'STATE', 'DETAILS'], ...rows]),
      ...otherCauses(stages),
    ].join('\n');
  });
}

function stageSummary(board: Board, stage: BoardStage) {
  const [state, message] = stageState(stage);
  const versions = stage.current.flatMap(({ freight, since }) => {
    const found = boardFreight(board).find(({ id }) => id === freight);
    return found ? { ...versionSummary(found), since } : [];
  });
  const explanation = explainStage({ board, stage });
  const facts = namedFacts({ freight: boardFreight(board) }, stage);
  const { label, tone, sentence, advice } = describeStage(
    stage,
    boardFreight(board),
  );
  return {
    name: stage.name,
    state,
    message,
    label,
    tone,
    summary: sentence,
    action: advice,
    versions,
    ...facts,
    explanation,
  };
}

/** Describes the stage, or the next version if the stage is at rest. */
function details({
  tone,
  summary,
  action,
  actual,
  explanation,
}: ReturnType<typeof stageSummary>): string {
  if (tone !== 'success' && tone !== 'neutral') {
    return action ? `${summary} ${action}` : summary;
  }
  const next = explanation.status === 'Released' ? '' : explanation.summary;
  return actual?.unconfirmed ? `${summary} ${next}` : next;
}

/** Lists each reason why nothing moves that the table does not give. */
function otherCauses(stages: Array<ReturnType<typeof stageSummary>>): string[] {
  const shown = stages.map(details);
  const lines = stages.flatMap(({ explanation }) =>
    explanation.causes.flatMap(({ stage, summary, action }) => {
      if (shown.some(text => text.includes(summary))) {
        return [];
      }
      shown.push(summary);
      return `  ${stage}: ${summary} ${action}`;
    }),
  );
  return lines.length > 0 ? ['', 'Also:', ...lines] : [];
}

function table(rows: string[][]): string[] {
  const width = (column: number) =>
    Math.max(...rows.map(row => row[column].length));
  return rows.map(row =>
    row
      .map((cell, column) => cell.replace(/\s+/g, ' ').padEnd(width(column)))
      .join('  ')
      .trimEnd(),
  );
}
