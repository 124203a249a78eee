import {
  BoardStage,
  Finding,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ActionKind,
  adviceOf,
  FindingKind,
  findingsOf,
  KnownAction,
  needsAttention,
} from '@promotions/backstage-plugin-promotions-common/pages';

/** The button of each action that has one. */
const BUTTONS = {
  rollBack: 'rollback',
  chooseVersion: 'choose',
  keep: 'keep',
  restore: 'restore',
  redeploy: 'again',
  verifyAdopted: 'again',
  promoteAgain: 'again',
  promoteServing: 'again',
  verifyAgain: 'verifyAgain',
  rerunTasks: 'rerunTasks',
  retry: 'retry',
  abort: 'abort',
  endRunning: 'abort',
  reconsiderRollback: 'abort',
  merge: 'merge',
  resolveConflict: 'merge',
  overrideMergeBlock: 'allowMerge',
  startAnyway: 'startAnyway',
  resume: 'resume',
  retract: 'retract',
} as const satisfies Partial<Record<ActionKind, string>>;

export type ButtonAction = KnownAction & {
  button: (typeof BUTTONS)[keyof typeof BUTTONS];
  /** Whether it is the first action of the first finding. */
  isFirst: boolean;
};

/** Returns the buttons of all findings of a stage, each once, best first. */
export function buttonActions(stage: BoardStage): ButtonAction[] {
  const findings = findingsOf(stage);
  const all = findings
    .flatMap(({ actions }) => actions)
    .filter(({ kind }) => Object.hasOwn(BUTTONS, kind))
    .map(action => ({
      ...action,
      button: BUTTONS[action.kind as keyof typeof BUTTONS],
      isFirst: action === findings[0].actions[0],
    }));
  // Several buttons can promote the same version.
  const effectOf = ({ button, freight }: ButtonAction) =>
    ['rollback', 'keep', 'restore', 'again', 'retry'].includes(button)
      ? `promote ${freight}`
      : `${button} ${freight}`;
  return all.filter(
    it => it === all.find(other => effectOf(other) === effectOf(it)),
  );
}

/** Returns the text of a finding's first action, unless a button says as much. */
export function adviceBesideButtons(finding: Finding): string | undefined {
  const { kind = '', text } = finding.actions.at(0) ?? {};
  // Failing pods do not count as needing attention yet, so `adviceOf` would
  // omit this advice. Show it anyway, so that the user can already look for the
  // cause.
  if (kind === 'checkPods') {
    return text;
  }
  return !Object.hasOwn(BUTTONS, kind) ||
    [
      'redeploy',
      'resolveConflict',
      'chooseVersion',
      'endRunning',
      'reconsiderRollback',
      'retract',
    ].includes(kind)
    ? adviceOf(finding)
    : undefined;
}

export function hasKind(finding: { kind: string }, ...kinds: FindingKind[]) {
  return kinds.some(kind => kind === finding.kind);
}

/** Returns the promotion on the board whose steps a finding is about. */
export function promotionOf(stage: BoardStage, finding: Finding) {
  const { promotionId, runId, cause } = finding;
  return runId || cause.conditions
    ? undefined
    : [stage.promotion, stage.lastPromotion].find(
        it => it && it.id === promotionId && it.phase !== 'Succeeded',
      );
}

/** Returns the stage's first finding, if it concerns the promotion, and needs attention or holds it up. */
export function findingAbout(
  { id, phase, run, freight }: PromotionDetails,
  stage: BoardStage | undefined,
): { finding?: Finding; isOwn?: boolean } {
  const finding = stage && findingsOf(stage)[0];
  const isItsWait =
    phase === 'Running' &&
    finding?.tone === 'waiting' &&
    finding.promotionId === id;
  if (!finding || !(needsAttention(finding) || isItsWait)) {
    return {};
  }
  const isOwn = finding.runId
    ? finding.runId === run?.id
    : finding.promotionId === id;
  const isLatest = (stage.promotion ?? stage.lastPromotion)?.id === id;
  const isAboutItsVersion = stage.current.some(
    it => freight.includes(it.freight) && finding.freight.includes(it.freight),
  );
  return isOwn || isLatest || isAboutItsVersion ? { finding, isOwn } : {};
}
