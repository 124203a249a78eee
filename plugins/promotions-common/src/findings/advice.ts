import { listOpenReleases, Release } from '../execution/releases';
import { predatesPause } from '../lib/pause';
import { compareInstants } from '../lib/time/instant';
import { ENGINE_ACTOR, isLiveRequest } from '../model';
import { FINDINGS, isInGroup } from '../model/findingKinds';
import { outsideChangeIn } from '../rules/desired';
import { isRollbackPromotion } from '../versions/rollbackPromotion';
import { ADVISERS } from './advisers';
import { findDoubt } from './assessment/assess';
import { describeDoubt } from './assessment/describe';
import { currentIds, Draft } from './Draft';
import { evaluateAction } from './dryRun';
import { detailsOf } from './explanations';
import { assessFinding, Candidates } from './failureAdvice';
import {
  Advice,
  awaitsUser,
  isRequested,
  possibleAction,
} from './possibleActions';
import { abortForRollback } from './queuedRollback';
import { StageFacts } from './stageFacts';
import { adviseStuckWorkload, replaceWaiting } from './workloadAdvice';
import { isOvertaken } from './factPredicates';

/** Returns the actions that address the cause of a finding and work now, best first. */
export function adviceFor(
  finding: Draft,
  facts: StageFacts,
  all: Draft[],
): Advice[] {
  const remedy =
    endsWithRelease(finding) &&
    !(isInGroup(finding, 'down') && outlastsRelease(finding, facts)) &&
    remedyFor(finding, facts, all);
  const subject = remedy || finding;
  const abort = abortForRollback(subject, facts);
  if (abort) {
    return [abort];
  }
  const entry = FINDINGS[subject.kind].actions;
  const kinds: Candidates = [
    !remedy && mayFollowRestore(finding, facts) && 'catchUp',
    remedy && remedy.kind === 'promoting' && awaitsUser(facts) && 'endRunning',
    ...(typeof entry === 'string'
      ? ADVISERS[entry](subject, facts, all)
      : entry),
    !remedy &&
      detailsOf(finding, all).some(it => it.kind === 'drifted') &&
      'keepRunning',
  ];
  const actions = kinds
    .flatMap(kind => (kind && possibleAction(kind, subject, facts)) || [])
    .filter(action => !isRequested(action, facts))
    .flatMap(action => evaluateAction(action, subject, facts) ?? [])
    .map(action => withDoubt(action, subject, facts))
    .filter(
      (it, n, list) => list.findIndex(({ kind }) => kind === it.kind) === n,
    );
  const advice =
    actions.length === 0 && endsWithRelease(finding)
      ? [lastResort(finding, facts)]
      : actions;
  const stuck = adviseStuckWorkload(subject, facts);
  return stuck ? replaceWaiting(advice, stuck) : advice;
}

/** Adds to a rollback action the reason why it may not help, if the assessment has found one. */
function withDoubt(action: Advice, finding: Draft, facts: StageFacts): Advice {
  const assessed =
    ['rollBack', 'chooseVersion'].includes(action.kind) &&
    assessFinding(finding, facts);
  if (!assessed) {
    return action;
  }
  const isChoice = action.kind === 'chooseVersion';
  const found = isChoice
    ? assessed.betterWayBack
    : findDoubt({ ...assessed, possible: undefined });
  const prefix = isChoice ? '' : ' That may not help. ';
  const doubt = found && `${prefix}${describeDoubt(facts, found)}`;
  return { ...action, values: { ...action.values, doubt } };
}

/**
 * Whether the finding may result from a database restore, which can leave the database
 * behind the stage. Paused automation is the hint, because operators pause it for a
 * restore.
 */
function mayFollowRestore(finding: Draft, facts: StageFacts): boolean {
  const { abortRequestedBy, createdAt = '' } = facts.lastInterrupted ?? {};
  const wasEndedByPause =
    abortRequestedBy === ENGINE_ACTOR &&
    predatesPause(createdAt, facts.pausedSince);
  return Boolean(
    facts.automationPaused &&
    !facts.current.some(it => it.adoptedFrom) &&
    (FINDINGS[finding.kind].endsWith === 'match' ||
      (isInGroup(finding, 'partway') && wasEndedByPause)),
  );
}

/** Whether a rollback or another promotion ends the problem. */
function endsWithRelease({ kind }: Draft): boolean {
  const { endsWith, group, status } = FINDINGS[kind];
  return (
    endsWith === 'release' ||
    endsWith === 'match' ||
    (group === 'down' && status !== 'InProgress')
  );
}

/**
 * Whether the problem will remain after the open releases: another change may have caused
 * it, which a release does not undo, or it predates releases that have arrived without
 * fixing it.
 */
function outlastsRelease(finding: Draft, facts: StageFacts): boolean {
  const { failure, nothingElse } = assessFinding(finding, facts) ?? {};
  const hasArrived = (it: Release) =>
    it.arrived.length > 0 || (it.pullRequests.length > 0 && !it.isRollback);
  return (
    nothingElse?.code === 'otherChange' ||
    (failure?.isOlder === true && listOpenReleases(facts).every(hasArrived))
  );
}

/** Returns the finding of the release that is on its way to end the problem. */
function remedyFor(problem: Draft, facts: StageFacts, all: Draft[]) {
  const release = listOpenReleases(facts).find(it =>
    it.run
      ? it.subject.runId !== problem.runId &&
        it.run.deploy === 'Progressing' &&
        isAfter(it, problem) &&
        // A stuck release will not end the problem. A stuck rollback still counts, so
        // that its own advice applies, which does not suggest a second rollback.
        (it.isRollback || !adviseStuckWorkload(problem, facts))
      : isOnItsWay(it, problem, facts),
  );
  const { promotionId, runId }: Partial<Draft> = release?.subject ?? {
    promotionId: facts.queue
      .filter(isLiveRequest)
      .find(
        it =>
          isRollbackPromotion(it) ||
          ((FINDINGS[problem.kind].endsWith === 'match' ||
            it.request?.state === 'needsOverride') &&
            isInStage(it.freight, facts)),
      )?.id,
  };
  return all.find(
    it =>
      (promotionId ?? runId) !== undefined &&
      it.promotionId === promotionId &&
      it.runId === runId &&
      (FINDINGS[it.kind].status === 'InProgress' || isInGroup(it, 'request')),
  );
}

function isAfter({ since }: Release, problem: Draft): boolean {
  return compareInstants(since, problem.since ?? since) >= 0;
}

/**
 * Whether this promotion will soon end the problem. An unmerged release does not count for
 * an unhealthy stage, because it may wait for days. A rollback, or a promotion of a version
 * that the stage already has, does count.
 */
function isOnItsWay(promotion: Release, problem: Draft, facts: StageFacts) {
  if (promotion.promotion?.abortRequestedBy !== undefined) {
    return false;
  }
  // Another commit has already deployed this promotion's version, and the stage is still down.
  if (isInGroup(problem, 'down') && isOvertaken(promotion, facts)) {
    return false;
  }
  // An outside change stops automatic promotions, so such a promotion will not overwrite it.
  if (
    isInGroup(problem, 'commit') &&
    promotion.promotion?.trigger === 'policy' &&
    !promotion.isRollback &&
    !facts.overwritesChanges
  ) {
    return false;
  }
  return (
    promotion.pullRequests.length === 0 ||
    promotion.isRollback ||
    isInStage(promotion.subject.freight, facts) ||
    (problem.tone !== 'danger' && isAfter(promotion, problem))
  );
}

function isInStage(freight: string[], facts: StageFacts): boolean {
  const held = [...currentIds(facts), outsideChangeIn(facts)?.freight].flat();
  return freight.every(id => held.includes(id));
}

function lastResort({ freight }: Draft, { queue }: StageFacts): Advice {
  const request = queue.find(isLiveRequest);
  return request
    ? { kind: 'waitForPromotion', freight: request.freight }
    : { kind: 'investigate', freight };
}
