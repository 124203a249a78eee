import {
  Board,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  AUTOMATION_PAUSED,
  actualVersion,
  describeStage,
  explainStage,
  namedFacts,
  stageState,
  versionsIn,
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
    const shown = board.stages.map(it =>
      describeStage(it, boardFreight(board)),
    );
    const stages = board.stages.map((stage, n) =>
      stageSummary(board, stage, shown[n]),
    );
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
    const versions = versionColumn(board, stages);
    const texts = stages.map((stage, n) => details(stage, shown[n].cause));
    const rows = stages.map((stage, n) => [
      stage.name,
      versions[n],
      stage.label,
      texts[n],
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
      ...otherCauses(stages, texts),
    ].join('\n');
  });
}

function stageSummary(
  board: Board,
  stage: BoardStage,
  { label, tone, sentence, advice }: ReturnType<typeof describeStage>,
) {
  const [state, message] = stageState(stage);
  const versions = stage.current.flatMap(({ freight, since }) => {
    const found = boardFreight(board).find(({ id }) => id === freight);
    return found ? { ...versionSummary(found), since } : [];
  });
  const explanation = explainStage({ board, stage });
  const facts = namedFacts({ freight: boardFreight(board) }, stage);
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

type StageSummary = ReturnType<typeof stageSummary>;

/** Adds the alias where stages have different versions of the same name. */
function versionColumn(board: Board, stages: StageSummary[]): string[] {
  const freight = boardFreight(board);
  const ids = board.stages.map(stage => {
    const actual = actualVersion(stage, freight);
    const isSingle =
      actual?.freight.length === 1 && !actual.value && !actual.targets;
    return isSingle ? actual.freight[0] : '';
  });
  return versionsIn({ freight }, ids).map((name, n) =>
    ids[n] ? name : stages[n].actual?.version ?? 'unknown',
  );
}

/** Describes the stage, or the next version if the stage is at rest. */
function details(
  { tone, summary, action, explanation }: StageSummary,
  cause: string | undefined,
): string {
  if (tone !== 'success' && tone !== 'neutral') {
    return action ? `${summary} ${action}` : summary;
  }
  const next = explanation.status === 'Released' ? '' : explanation.summary;
  return cause ? `${summary} ${next}` : next;
}

/** Lists each reason why nothing moves that the table does not give. */
function otherCauses(stages: StageSummary[], texts: string[]): string[] {
  const shown = [...texts];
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
