import {
  Board,
  BoardStage,
  Finding,
} from '@promotions/backstage-plugin-promotions-common';
import {
  AUTOMATION_PAUSED,
  adviceOf,
  describeExternal,
  explainStage,
  findingsOf,
  namedFacts,
  omitRepeats,
  stageState,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Io } from '../io';
import { findingText, isNoteworthy, repeatsCause } from './findingText';
import {
  boardFreight,
  CommonOptions,
  runSession,
  versionSummary,
} from './session';
import { table } from './table';

export function run(
  [pipeline]: string[],
  options: CommonOptions,
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async session => {
    const board = await session.client.getBoard(pipeline);
    const stages = board.stages.map(stage => stageSummary(board, stage));
    const { automationPaused, inRemovedStages } = board;
    Object.assign(session.result, {
      pipeline: board.pipeline,
      automationPaused,
      inRemovedStages,
      stages,
    });
    const { entityRef, name, state, document } = board.pipeline;
    const title = `Pipeline ${name} of ${entityRef}: ${state}`;
    if (options.json) {
      return title;
    }
    const versions = versionColumn(board, stages);
    const rows = stages.map((stage, n) => [
      stage.name,
      versions[n],
      stage.label,
      details(stage),
    ]);
    return [
      title,
      ...(automationPaused ? [`  ${AUTOMATION_PAUSED}`] : []),
      ...(inRemovedStages ?? []).map(
        it => `  ${it.message} Its ID is ${it.promotionId}.`,
      ),
      ...document.errors.map(
        ({ line, message }) =>
          `  ${line > 0 ? `Line ${line}: ` : ''}${message}`,
      ),
      '',
      ...table([['STAGE', 'VERSION', 'STATE', 'DETAILS'], ...rows]),
      ...otherFindings(stages),
    ].join('\n');
  });
}

function stageSummary(board: Board, stage: BoardStage) {
  const findings = findingsOf(stage);
  const [state, message] = stageState(findings);
  const [first] = findings;
  const versions = stage.current.flatMap(({ freight, since }) => {
    const found = boardFreight(board).find(({ id }) => id === freight);
    return found ? { ...versionSummary(found), since } : [];
  });
  const explanation = explainStage({ board, stage });
  const facts = namedFacts({ freight: boardFreight(board) }, stage);
  return {
    name: stage.name,
    ...(stage.external && { external: true }),
    state,
    message,
    label: first.label,
    tone: first.tone,
    summary: first.summary,
    action: adviceOf(first),
    findings,
    versions,
    ...facts,
    explanation,
  };
}

type StageSummary = ReturnType<typeof stageSummary>;

/** Adds the alias where stages have different versions of the same name. */
function versionColumn(board: Board, stages: StageSummary[]): string[] {
  const freight = boardFreight(board);
  const ids = board.stages.map(({ serving }) => {
    const isSingle =
      serving?.freight.length === 1 && !serving.value && !serving.targets;
    return isSingle ? serving.freight[0] : '';
  });
  return versionsIn({ freight }, ids).map((name, n) =>
    ids[n] ? name : (stages[n].serving?.version ?? 'unknown'),
  );
}

/** Describes the first finding, or the next version if the stage is at rest. */
function details(stage: StageSummary): string {
  const {
    findings: [first],
    explanation,
  } = stage;
  if (!isSettled(first)) {
    return findingText(first);
  }
  const atRest = stage.external ? describeExternal(stage) : '';
  const { status, summary, action, causes } = explanation;
  // Waiting does not resolve an `unproven` finding, so show its action at once.
  const advice = causes.at(0)?.finding === 'unproven' ? ` ${action}` : '';
  const next = status === 'Released' ? atRest : `${summary}${advice}`;
  const isExplained = causes.some(
    it => it.stage === stage.name && it.finding === first.kind,
  );
  return first.cause.message && !(next && isExplained)
    ? `${first.summary} ${next}`
    : next;
}

function isSettled({ tone }: Finding): boolean {
  return tone === 'success' || tone === 'neutral';
}

/** Lists the findings and open requirements that the table does not give. */
function otherFindings(stages: StageSummary[]): string[] {
  const lines = stages.flatMap(({ name, findings, explanation }) => {
    const [first, ...others] = omitRepeats(findings);
    const { status, version, causes } = explanation;
    const isInTable = isSettled(first) && status !== 'Released';
    const shown = isInTable ? causes.at(0) : undefined;
    return [
      ...others
        .filter(it => isNoteworthy(it) && it.kind !== 'allPaused')
        .filter(it => shown?.stage !== name || shown.finding !== it.kind)
        .filter(it => !shown || !repeatsCause(it, explanation))
        .map(findingText),
      ...causes
        .filter(cause => cause.requirement && cause !== shown)
        .map(({ summary, action }) => `${version}: ${summary} ${action}`),
    ].map(text => `  ${name}: ${text}`);
  });
  return lines.length > 0 ? ['', 'Also:', ...lines] : [];
}
