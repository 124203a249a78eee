import { Board } from '@promotions/backstage-plugin-promotions-common';
import {
  adviceOf,
  ExplainedCause,
  explainStage,
  findingsOf,
  namedFacts,
  needsAttention,
  omitRepeats,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Io } from '../io';
import { readStage, VersionInStage } from '../release/readStage';
import {
  findingText,
  isNoteworthy,
  optionsOf,
  repeatsCause,
} from './findingText';
import { formatInvestigation } from './investigationText';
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
        findings: findingsOf(stage),
        investigation: stage.investigation,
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
  stage,
  explanation: { summary, action, causes },
  decision,
}: Pick<VersionInStage, 'stage' | 'explanation'> &
  Partial<Pick<VersionInStage, 'decision'>>): string {
  const findings = findingsOf(stage);
  const findingOf = (cause?: ExplainedCause) =>
    findings.find(
      it => cause?.stage === stage.name && it.kind === cause.finding,
    );
  const [first] = findings;
  const main = findingOf(causes.at(0));
  const lead = needsAttention(first) && first !== main ? first : undefined;
  const advice = lead && adviceOf(lead);
  const next = main && adviceOf(main) === action ? optionsOf(main) : action;
  // If the promotion of this version was aborted, the summary already says so. That
  // finding is therefore not listed again.
  const aborted = findings.find(
    it => it.kind === 'aborted' && it.freight.includes(decision?.freight ?? ''),
  );
  const others = [
    ...causes.slice(1).filter(cause => !findingOf(cause)),
    ...omitRepeats(findings).filter(
      (it, n) =>
        ![main, lead, aborted].includes(findings[n]) &&
        isNoteworthy(it) &&
        !repeatsCause(it, { causes }),
    ),
  ];
  return [
    ...(lead ? [advice === action ? lead.summary : findingText(lead)] : []),
    summary,
    ...others.map(it => `  Also: ${it.summary}`),
    ...(next ? [`  Next: ${next}`] : []),
    ...(stage.investigation
      ? formatInvestigation(stage.name, stage.investigation)
      : []),
  ].join('\n');
}
