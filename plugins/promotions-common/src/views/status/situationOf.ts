import type { BoardStage, MatrixStage } from '../../api';
import { outsideChangeMessage } from '../../rules/desired/outsideChanges';
import { nameOf as taskName } from '../../execution/lifecycle/tasks';
import { Condition, Promotion } from '../../model';
import { isRollbackPromotion } from '../../rules/rollbackMarks';
import { failureCause } from '../../execution/steps/cause';
import { supersededBy } from '../../execution/steps/superseding';
import { STEPS_THAT_WAIT_FOR_MERGE } from '../../execution/steps/phase';
import { formatList, parenthetical } from '../../lib/sentences';
import {
  SituationBadge,
  situationBadge,
  SituationName,
  SITUATIONS,
} from './situations';
import {
  failedPromotion,
  interruptedPromotion,
  latestPromotion,
  StageFacts,
  stageState,
  unhealthyCondition,
} from './stageState';
import { outsideChangeIn, unpromotedInGit } from './unpromoted';
import { driftCause, isUndoneOnTarget } from './drift';

export interface Situation extends SituationBadge {
  /** IDs of the freight that the sentence is about. */
  freight: string[];
  cause?: string;
  /** The pull request that the stage waits for. */
  url?: string;
  /** The checks to make before taking any action. */
  advice?: string;
}

export type SituationFacts = StageFacts &
  Partial<Pick<BoardStage, 'tasks' | 'queue'>>;

export type FreightNamer = (id: string) => string;

/** The situation that represents the whole stage. */
export function stageSituation(
  stage: SituationFacts,
  nameOf?: FreightNamer,
): Situation {
  const running = runningSituation(stage, nameOf);
  const promotion = promotionSituation(stage);
  const isBackground =
    promotion?.name === 'aborted' ||
    (promotion?.name === 'promotionFailed' && running.name === 'unhealthy') ||
    (promotion?.name === 'abortedPartway' && running.tone === 'danger');
  const situation = promotion && !isBackground ? promotion : running;
  const isAtRest = situation.tone === 'success' || situation.tone === 'neutral';
  return (isAtRest && stalledRequest(stage)) || situation;
}

function stalledRequest({ queue }: SituationFacts): Situation | undefined {
  const request = queue?.find(({ problem }) => problem);
  return (
    request && {
      ...situationBadge(stallOf(request)),
      freight: request.freight,
      cause: request.problem?.message,
      advice: request.problem?.advice,
    }
  );
}

/** The same badge for a stage of the matrix. */
export function matrixSituation({
  state,
  situation = state,
  unhealthy,
}: Pick<MatrixStage, 'state' | 'situation' | 'unhealthy'>): SituationBadge {
  // A newer backend may know more situations.
  const isKnown = Object.hasOwn(SITUATIONS, situation);
  return situationBadge(
    isKnown ? (situation as SituationName) : state,
    unhealthy,
  );
}

/** The situation of the current version, regardless of promotions. */
export function runningSituation(
  stage: SituationFacts,
  nameOf: FreightNamer = () => 'another version',
): Situation {
  const [state, message] = stageState({
    ...stage,
    promotion: undefined,
    lastPromotion: failedPromotion(stage) ? undefined : stage.lastPromotion,
  });
  const { run, current, lastPromotion } = stage;
  const health = unhealthyCondition(stage);
  const is = (name: SituationName, cause?: string, about?: string) => ({
    ...situationBadge(name, health !== undefined),
    freight: about ? [about] : current.map(({ freight }) => freight),
    cause,
  });
  const promotionOfRun =
    lastPromotion?.id === run?.promotionId ? lastPromotion : undefined;
  const outside = outsideChangeIn(stage);
  switch (state) {
    case 'empty':
      return is(unpromotedInGit(stage) ? 'notPromoted' : state);
    case 'drifted': {
      if (outside) {
        const { change, freight, value } = outside;
        const held = [...freight.map(nameOf), ...(value ? [value] : [])];
        const name = held.join(', ') || 'another value';
        const cause = outsideChangeMessage(outside, change, name);
        const situation = is(
          change.ineffective ? 'changeIneffective' : 'changedOutside',
          cause,
        );
        // The versions of other origins are still there.
        const gone = situation.freight.filter(id =>
          change.replaced.includes(id),
        );
        return gone.length > 0 ? { ...situation, freight: gone } : situation;
      }
      return is(state, driftCause(stage, nameOf));
    }
    case 'rolledBack':
      return is(state, lastPromotion?.reason);
    case 'deployFailed':
      return is(
        state,
        targetFailure(stage) ??
          (isUndoneOnTarget(stage)
            ? `${message} ${driftCause(stage, nameOf)}`
            : message),
        run?.freight,
      );
    case 'verificationFailed':
    case 'tasksFailed':
      return is(state, taskFailure(stage) ?? message, run?.freight);
    case 'deploying':
    case 'verifying':
    case 'finishing':
      return run?.problem
        ? {
            ...is(stallOf(promotionOfRun), run.problem.message, run.freight),
            advice: run.problem.advice,
          }
        : is(state, health?.message ?? message, run?.freight);
    case 'verified':
    case 'running':
      return is(
        state,
        stage.targets.some(it => it.facts?.unconfirmed)
          ? 'no running image confirms it'
          : undefined,
      );
    default:
      return is(state, message);
  }
}

/**
 * The situation of the running promotion, or of the last one if it did not
 * succeed.
 */
export function promotionSituation(stage: StageFacts): Situation | undefined {
  const promotion = stage.promotion ?? latestPromotion(stage);
  const request = awaitedPullRequest(stage);
  const name = promotion && nameOfPromotion(stage, promotion, request);
  const conflict =
    request?.reason === 'Conflict'
      ? {
          message: request.message,
          advice: `Resolve the conflict in ${request.url}, or abort and promote again.`,
        }
      : undefined;
  const problem = stage.promotion?.problem ?? conflict;
  return (
    name && {
      ...situationBadge(name, unhealthyCondition(stage) !== undefined),
      freight: promotion.freight,
      cause: stage.promotion ? problem?.message : failureCause(promotion),
      advice: problem?.advice,
      url: request?.url,
    }
  );
}

/** Names the stall of a release, given the promotion that started it. */
export function stallOf(promotion: Promotion | undefined) {
  return isRollbackPromotion(promotion) ? 'rollbackStalled' : 'stalled';
}

function nameOfPromotion(
  stage: StageFacts,
  promotion: Promotion,
  request: Condition | undefined,
): SituationName | undefined {
  const isRollback = isRollbackPromotion(promotion);
  const isPartway = interruptedPromotion(stage) !== undefined;
  if (stage.promotion) {
    const progress = isRollback ? 'rollingBack' : 'promoting';
    const { problem } = promotion;
    if (problem) {
      return problem.kind === 'stalled'
        ? stallOf(promotion)
        : 'unhealthyRollout';
    }
    if (promotion.abortRequestedBy) {
      return 'aborting';
    }
    return request ? 'waitingForMerge' : progress;
  }
  if (failedPromotion(stage)) {
    const failure = isPartway ? 'failedPartway' : 'promotionFailed';
    return isRollback ? 'rollbackFailed' : failure;
  }
  if (isPartway) {
    return 'abortedPartway';
  }
  const { phase, startedAt, desiredState } = promotion;
  return phase === 'Aborted' &&
    startedAt &&
    !desiredState &&
    !supersededBy(promotion)
    ? 'aborted'
    : undefined;
}

function awaitedPullRequest({ promotion, conditions }: StageFacts) {
  const open = conditions.filter(
    ({ type, status, source, observedAt }) =>
      promotion?.startedAt !== undefined &&
      type === 'PullRequestOpen' &&
      status === 'True' &&
      observedAt >= promotion.startedAt &&
      STEPS_THAT_WAIT_FOR_MERGE.some(uses => source === `promotion:${uses}`),
  );
  return open.find(({ reason }) => reason === 'Conflict') ?? open.at(0);
}

function targetFailure({ targets }: StageFacts): string | undefined {
  const failed = targets.find(({ state }) => state?.phase === 'Failed');
  const message = failed?.state?.message;
  return failed && targets.length > 1
    ? `${failed.name} failed${parenthetical(message)}`
    : message;
}

/** Names the failed tasks that did not block the release. */
export function taskWarning(stage: SituationFacts): string | undefined {
  const failure = taskFailure(stage, { blocking: false });
  return failure && `${failure}, which is only a warning`;
}

function taskFailure(
  { run, tasks = [] }: SituationFacts,
  { blocking } = { blocking: true },
): string | undefined {
  const failed = tasks.filter(
    it =>
      it.state === 'Failed' &&
      it.blocking === blocking &&
      it.round === run?.round,
  );
  const cause = parenthetical(failureCause(failed.at(0) ?? {}));
  return failed.length > 0
    ? `${formatList(failed.map(taskName))} failed${cause}`
    : undefined;
}
