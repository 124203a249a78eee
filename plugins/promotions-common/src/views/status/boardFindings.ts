import type { Board, BoardStage } from '../../api';
import { lastOfEachKind, StageFacts } from '../../findings/stageFacts';
import { stageFindings } from '../../findings/stageFindings';
import { Finding, isProblemTone, KnownFinding } from '../../model';

/** The part of a board that findings refer to. */
export type FindingsBoard = Partial<
  Pick<
    Board,
    'at' | 'freight' | 'namedFreight' | 'automationPaused' | 'originNotes'
  >
>;

/**
 * Returns the findings of a stage. For a backend before 1.2, they are computed
 * from what its board has.
 */
export function findingsOf(
  stage: BoardStage,
  board: FindingsBoard = {},
): KnownFinding[] {
  return (
    (stage.findings as KnownFinding[] | undefined) ??
    stageFindings(factsOnBoard(stage, board), new Date(board.at ?? 0))
  );
}

/** Whether something is wrong, or somebody must act. */
export function needsAttention({
  tone,
  needs,
}: Pick<Finding, 'tone' | 'needs'>) {
  return isProblemTone(tone) || needs !== 'nobody';
}

/** Returns the text of the first action, unless the finding is ordinary waiting. */
export function adviceOf(finding: Finding): string | undefined {
  return needsAttention(finding) ? finding.actions.at(0)?.text : undefined;
}

/** Reads a board's stage back as facts. */
export function factsOnBoard(
  stage: BoardStage,
  board: FindingsBoard,
): StageFacts {
  const { run, rerunnable, lastPromotion, healthy, asks = [] } = stage;
  const isCurrent = stage.current.some(it => it.freight === run?.freight);
  return {
    overwritten: [],
    desired: [],
    waitingSteps: [],
    ...stage,
    freight: [...(board.freight ?? []), ...(board.namedFreight ?? [])],
    healthy: healthy ?? [],
    health: stage.conditions
      .filter(({ type }) => (healthy ?? ['Healthy']).includes(type))
      .map(it => ({
        healthyUntil: it.lastTransitionAt,
        ...(it.status === 'False' && { downSince: it.lastTransitionAt }),
        ...it,
      })),
    runs: run && isCurrent ? [{ ...run, rerunnable }] : [],
    ...lastOfEachKind(lastPromotion ? [lastPromotion] : []),
    awaitingApproval: asks.map(({ freight }) => freight),
    originNotes: board.originNotes ?? [],
    automationPaused: board.automationPaused,
    overrideContacts: stage.contacts?.override,
  };
}
