import type { BoardStage } from '../../api';
import { memberDecisions, needsOverride } from '../../rules/decision';
import { Decision } from '../../model';
import { promotionSituation, runningSituation, Situation } from './situationOf';
import { SITUATIONS, StageActionKind } from './situations';
import { unhealthyCondition } from './stageState';
import { hasDrift, outsideChangeIn } from './unpromoted';
import { driftedTargets } from './drift';
import { isRollbackPromotion } from '../../rules/rollbackMarks';

export interface StageAction {
  kind: StageActionKind;
  /** IDs of the freight that it promotes or applies to. */
  freight: string[];
  url?: string;
}

const REPEATS = ['promoteAgain', 'verifyAgain', 'rerunTasks', 'retry'] as const;

/**
 * The actions that resolve the situation of a stage, the primary one first.
 * Requirements and permissions never remove one: they decide where it leads.
 */
export function stageActions(stage: BoardStage): StageAction[] {
  const promotion = promotionSituation(stage);
  const running = runningSituation(stage);
  // A running promotion must end before it can be rolled back.
  const own = (promotion ? SITUATIONS[promotion.name].actions : []).filter(
    kind => kind !== 'rollBack' || !stage.promotion,
  );
  // Unless the promotion has left the stage alone, the running version may
  // already be gone.
  const isUntouched =
    !promotion ||
    ['promotionFailed', 'aborted', 'waitingForMerge'].includes(promotion.name);
  // After a rollback in the cluster, the next sync would bring the version back.
  const needsRollback =
    unhealthyCondition(stage) ||
    (running.name === 'drifted' &&
      driftedTargets(stage).some(
        ({ report }) =>
          report.expected && report.freight === stage.rollback?.freight,
      ));
  const kinds = new Set<StageActionKind>([
    // The merge also ends any drift.
    ...(promotion?.name === 'waitingForMerge' &&
    running.tone === 'warning' &&
    !unhealthyCondition(stage)
      ? own
      : []),
    ...(isUntouched && needsRollback ? ['rollBack' as const] : []),
    ...(isUntouched ? SITUATIONS[running.name].actions : []),
    ...own,
  ]);
  // Nothing should bring back the version that a rollback is removing.
  if (unfinishedRollback(stage)) {
    REPEATS.forEach(kind => kinds.delete(kind));
  }
  return [...kinds].flatMap(kind => {
    const isOwn = ['retry', 'merge', 'abort'].includes(kind);
    const situation = isOwn && promotion ? promotion : running;
    const freight = freightFor(kind, stage, situation);
    const isQueued =
      kind !== 'rollBack' &&
      stage.queue.some(pending =>
        pending.freight.some(id => freight.includes(id)),
      );
    return freight.length > 0 && !isQueued
      ? { kind, freight, url: situation.url }
      : [];
  });
}

/** Returns no freight if the action is not available. */
function freightFor(
  kind: StageActionKind,
  stage: BoardStage,
  { freight, url }: Situation,
): string[] {
  const { rerunnable = [], overwritten = [] } = stage;
  const inGit = replacementInGit(stage);
  switch (kind) {
    case 'rollBack': {
      const decision = wayBack(stage);
      return decision ? memberDecisions(decision).map(it => it.freight) : [];
    }
    case 'keep':
      return inGit && inGit.value === undefined ? inGit.freight : [];
    case 'restore':
      return hasDrift(stage) && !unfinishedRollback(stage)
        ? freight.filter(
            id => !overwritten.includes(id) && !inGit?.freight.includes(id),
          )
        : [];
    case 'verifyAgain':
      return rerunnable.includes('verification') ? freight : [];
    case 'rerunTasks':
      return rerunnable.includes('promotionTasks') ? freight : [];
    case 'promoteAgain':
      return rerunnable.length === 0 ? freight : [];
    case 'abort':
      return stage.promotion?.problem && !stage.promotion.abortRequestedBy
        ? freight
        : [];
    case 'merge':
      return url ? freight : [];
    default:
      return freight;
  }
}

/**
 * The decision for the version that Roll back returns to. There is none after
 * an outside change, which Restore undoes, or while that version is on its way.
 * A request that needs an override is not on its way.
 */
export function wayBack(stage: BoardStage): Decision | undefined {
  const { rollback, promotion, queue } = stage;
  const pending = rollback && needsOverride(rollback) ? [] : queue;
  return rollback &&
    !replacementInGit(stage) &&
    ![promotion, ...pending].some(it => it?.freight.includes(rollback.freight))
    ? rollback
    : undefined;
}

/** The stage's running or pending rollback. */
export function unfinishedRollback({ promotion, queue }: BoardStage) {
  return [promotion, ...queue].find(isRollbackPromotion);
}

/** An edit of the tag beside a digest leaves the promoted version in place. */
function replacementInGit(stage: BoardStage) {
  const outside = outsideChangeIn(stage);
  return outside?.change.ineffective ? undefined : outside;
}
