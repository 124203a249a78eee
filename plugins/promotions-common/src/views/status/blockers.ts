import type { Board, BoardStage } from '../../api';
import { findExpectedWait } from '../../execution/lifecycle';
import { AUTOMATION_PAUSED } from '../../lib/pause';
import { parenthetical, personName, sentence } from '../../lib/sentences';
import { Hold, isManualHold, permissionToLift } from '../../model';
import { isSetupProblem } from '../../rules/gates/setup';
import { FIX_SETUP } from './causeTexts';
import { promotionSituation } from './situationOf';

/** A reason why a stage does not move, apart from a version's requirements. */
export interface Blocker {
  kind:
    | 'syncWindow'
    | 'waiting'
    | 'paused'
    | 'allPaused'
    | 'manual'
    | 'origin'
    | 'setup';
  summary: string;
  action: string;
}

export type BlockerBoard = Pick<Board, 'automationPaused' | 'originNotes'>;

const ALL_PAUSED: Blocker = {
  kind: 'allPaused',
  summary: AUTOMATION_PAUSED,
  action:
    'Promote manually, or ask an administrator to remove `promotions.pauseAutomation`.',
};

const WAIT_ACTIONS = {
  window: 'Wait until the sync window opens. The release then continues.',
  person: 'The release continues once that is resolved.',
  time: 'Wait. The release continues automatically.',
};

/** Lists the blockers of a stage, from the most to the least specific. */
export function stageBlockers(
  board: BlockerBoard,
  stage: BoardStage,
): Blocker[] {
  return [
    ...expectedWaits(stage),
    ...setupBlockers(stage),
    ...automationBlockers(stage),
    ...(board.automationPaused ? [ALL_PAUSED] : []),
    ...(board.originNotes ?? [])
      .filter(({ origin, failed, waiting }) =>
        stage.requests.some(it => it.origin === origin && (failed || waiting)),
      )
      .map(
        ({ origin, message, failed }): Blocker => ({
          kind: 'origin',
          summary: `No new version can arrive from ${origin}. ${message}`,
          action: failed
            ? "Fix the origin's address or credentials. It is polled again automatically."
            : 'Publish artifacts that meet the criteria, or create a version.',
        }),
      ),
  ];
}

/** Lists the waits of a release, except merges and approvals, which have buttons. */
function expectedWaits(stage: BoardStage): Blocker[] {
  const { promotion, run, conditions, waitingSteps = [], asks = [] } = stage;
  const hasButton =
    asks.length > 0 || promotionSituation(stage)?.name === 'waitingForMerge';
  const waits =
    !promotion && run?.deploy === 'Progressing'
      ? [
          findExpectedWait({
            stage,
            freight: [run.freight],
            targets: stage.targets.flatMap(({ state }) => state ?? []),
            conditions,
          }) ?? {},
        ]
      : waitingSteps;
  const wait = waits.find(
    ({ waitingFor }) => waitingFor && !(waitingFor === 'person' && hasButton),
  );
  if (!wait) {
    return [];
  }
  return [
    {
      kind: wait.waitingFor === 'window' ? 'syncWindow' : 'waiting',
      summary: sentence(wait.message ?? 'The release is waiting'),
      action: WAIT_ACTIONS[wait.waitingFor ?? 'time'],
    },
  ];
}

function setupBlockers({ suggestion }: BoardStage): Blocker[] {
  const summary =
    suggestion?.setupWarning ??
    suggestion?.requirements.find(isSetupProblem)?.message;
  return summary ? [{ kind: 'setup', summary, action: FIX_SETUP }] : [];
}

/** Why a policy that promotes to the stage does not. */
function automationBlockers(stage: BoardStage): Blocker[] {
  const { name, holds, suggestion, autoPromotion } = stage;
  const { enabled, paused, reason, message, manualReason } = autoPromotion;
  if ((enabled || paused) && holds.length > 0) {
    return holds.map(hold => holdBlocker(stage, hold));
  }
  const action = `Promote the version that should run in ${name} manually.`;
  if (enabled && (reason === 'hold' || reason === 'policy')) {
    return [{ kind: 'paused', summary: message, action }];
  }
  const isPassedOver =
    enabled &&
    reason === 'none' &&
    suggestion?.verdict === 'Eligible' &&
    !stage.current.some(({ freight }) => freight === suggestion.freight);
  const summary = manualReason ?? (isPassedOver ? message : undefined);
  return summary ? [{ kind: 'manual', summary, action }] : [];
}

function holdBlocker(stage: BoardStage, hold: Hold): Blocker {
  const { name, permissions, holds } = stage;
  const permission = permissionToLift(hold);
  const subject = holds.length > 1 ? `${hold.origin} in ${name}` : name;
  const cause = {
    rollback: ' after a rollback',
    outsideChange: ' after a change outside Promotions',
    none: isManualHold(hold) ? ` by ${personName(hold.by)}` : '',
  }[hold.cause ?? hold.after ?? 'none'];
  const others =
    permission === 'promote'
      ? `Users who may promote to ${name}`
      : 'Users with the permission promotions.hold.manage';
  const who = permissions.hold || permissions[permission] ? 'You' : others;
  return {
    kind: 'paused',
    summary: `Automation is paused in ${subject}${cause}${parenthetical(
      hold.cause === 'outsideChange' ? undefined : hold.reason,
    )}. ${who} can resume it.`,
    action: `Select Resume automation in the menu of ${name} on the Promotions tab, or promote manually.`,
  };
}
