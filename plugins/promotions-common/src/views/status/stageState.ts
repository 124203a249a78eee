import type { BoardStage } from '../../api';
import { failedState } from '../../execution/lifecycle/release';
import { outsideChangeMessage } from '../../rules/desired/outsideChanges';
import { presentPhase } from '../../execution/lifecycle';
import { Condition, Promotion, StageRun, StageStatus } from '../../model';
import { isFailing, isPresentRollback } from '../../model/conditionTypes';
import { outsideChangeIn } from './unpromoted';
import { driftedTargets, isUndoneOnTarget } from './drift';

/** The fields that determine the state of a stage. */
export type StageFacts = Pick<
  BoardStage,
  | 'conditions'
  | 'controlFlow'
  | 'current'
  | 'desired'
  | 'healthy'
  | 'lastPromotion'
  | 'promotion'
  | 'run'
  | 'targets'
>;

type Phase = ReturnType<typeof presentPhase>;

const IN_PROGRESS: Record<Phase, StageStatus> = {
  deploy: 'deploying',
  verification: 'verifying',
  promotionTasks: 'finishing',
};

/**
 * Returns the most severe state of a stage, with a message. A running promotion
 * takes precedence over the state of the freight that it replaces.
 */
export function stageState(stage: StageFacts): [StageStatus, string?] {
  const { run } = stage;
  if (stage.promotion) {
    return ['promoting'];
  }
  if (stage.controlFlow) {
    return ['passesOn'];
  }
  const failed = failedPromotion(stage);
  if (failed) {
    return ['promotionFailed', failed.message];
  }
  // The run is about a version that git no longer has.
  const outside = outsideChangeIn(stage);
  if (outside) {
    const { change, value = 'another version' } = outside;
    const message = outsideChangeMessage(outside, change, value);
    return unhealthyState(stage) ?? ['drifted', message];
  }
  if (stage.current.length === 0) {
    return ['empty'];
  }
  if (run?.state === 'Failed') {
    return [failedState(run), run.message];
  }
  if (run?.state === 'Progressing' && !isUndoneOnTarget(stage)) {
    return run.problem?.kind === 'unhealthy'
      ? ['unhealthy', run.problem.message]
      : [IN_PROGRESS[presentPhase(run)], run.message];
  }
  return (
    unhealthyState(stage) ??
    postReleaseProblem(stage) ?? [isVerified(run) ? 'verified' : 'running']
  );
}

function unhealthyState(stage: StageFacts): [StageStatus, string?] | undefined {
  const bad = unhealthyCondition(stage);
  return bad && ['unhealthy', bad.message ?? bad.reason];
}

/** Finds problems that arose after a successful release. */
function postReleaseProblem(
  stage: StageFacts,
): [StageStatus, string?] | undefined {
  const [drifted] = driftedTargets(stage);
  if (drifted) {
    return ['drifted', drifted.report.message];
  }
  // Other freight may have been promoted since.
  const [rollback] = stage.lastPromotion?.rollbackOf
    ? stage.conditions.filter(isPresentRollback)
    : [];
  return rollback && ['rolledBack', rollback.message];
}

function isVerified(run: StageRun | undefined): boolean {
  return run?.verification === 'Succeeded';
}

/** The last finished promotion, unless events have overtaken it. */
export function latestPromotion(stage: StageFacts): Promotion | undefined {
  const last = stage.lastPromotion;
  const ended = last && (last.finishedAt ?? last.createdAt);
  return ended &&
    (stage.current.some(({ since }) => since > ended) ||
      isDoneByHand(stage, last))
    ? undefined
    : last;
}

/** Whether a person has made the change that the promotion failed to make. */
function isDoneByHand(
  stage: StageFacts,
  { phase, freight, desiredState }: Promotion,
): boolean {
  const held =
    outsideChangeIn(stage)?.freight ??
    (desiredState
      ? []
      : driftedTargets(stage).map(({ report }) => report.freight));
  const added = freight.filter(
    id => !stage.current.some(it => it.freight === id),
  );
  return (
    phase !== 'Succeeded' &&
    added.length > 0 &&
    added.every(id => held.includes(id))
  );
}

/** The newest promotion, if it failed and nothing has entered since. */
export function failedPromotion(stage: StageFacts): Promotion | undefined {
  const last = latestPromotion(stage);
  return last?.phase === 'Failed' || last?.phase === 'Errored'
    ? last
    : undefined;
}

/**
 * The newest promotion, if it ended after it may have changed the stage, and
 * nothing has entered the stage or replaced it in git since.
 */
export function interruptedPromotion(stage: StageFacts): Promotion | undefined {
  const last = latestPromotion(stage);
  const isUndone = stage.desired?.some(({ change }) =>
    change?.replaced.some(id => last?.freight.includes(id)),
  );
  return last?.desiredState && !stage.promotion && !isUndone ? last : undefined;
}

/**
 * Returns the first failing health condition of the stage's current freight.
 */
export function unhealthyCondition(stage: StageFacts): Condition | undefined {
  return stage.conditions.find(
    condition =>
      // Other conditions are informational, such as a product's phase.
      (stage.healthy ?? [condition.type]).includes(condition.type) &&
      stage.current.some(
        ({ freight }) => (condition.freight ?? freight) === freight,
      ) &&
      isFailing(condition),
  );
}
