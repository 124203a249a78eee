import type { Board, BoardStage } from '../../api';
import { lastOfEachKind, StageFacts } from '../../findings/stageFacts';
import { Finding, needsAttention, KnownFinding } from '../../model';

/** The part of a board that findings refer to. */
export type FindingsBoard = Partial<
  Pick<
    Board,
    'at' | 'freight' | 'namedFreight' | 'automationPaused' | 'originNotes'
  >
>;

/** Returns the findings of a stage, with the types of their kinds. */
export function findingsOf(stage: BoardStage): KnownFinding[] {
  return stage.findings as KnownFinding[];
}

/** Returns the text of the first action, unless the finding is ordinary waiting. */
export function adviceOf(finding: Finding): string | undefined {
  return needsAttention(finding) ? finding.actions.at(0)?.text : undefined;
}

/** Explains why a rollback needs a named version, if the way back may be no better. */
export function whyNameVersion(stage: BoardStage): string | undefined {
  return stage.findings
    .flatMap(({ actions }) => actions)
    .find(({ kind }) => kind === 'chooseVersion')?.text;
}

/** Returns the advice to abort the promotion that a requested rollback is queued behind. */
export function findAbortForRollback(stage: BoardStage) {
  return stage.findings
    .filter(({ kind }) => kind === 'rollbackRequested')
    .flatMap(({ actions }) => actions)
    .find(({ kind }) => kind === 'abort');
}

/** Adapts a board's stage for callers that have no snapshot, such as clients. */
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
    promotions: [stage.promotion, ...stage.queue, lastPromotion].flatMap(
      it => it ?? [],
    ),
    ...lastOfEachKind(lastPromotion ? [lastPromotion] : []),
    awaitingApproval: asks.map(({ freight }) => freight),
    originNotes: board.originNotes ?? [],
    automationPaused: board.automationPaused,
    isAutomatic: stage.autoPromotion.enabled || stage.autoPromotion.paused,
    overrideContacts: stage.contacts?.override,
  };
}
