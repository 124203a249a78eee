import {
  markedBy,
  MAX_RELEASE_AGE_MS,
  APPLIED,
  findLatestRelease,
  hasOrigin,
  listFailures,
  readStageRecords,
  wasClosedUnmerged,
  supersededBy,
  followsRelease,
  own,
  toMillis,
  PipelineSnapshot,
  ENGINE_ACTOR,
  isDismissedRequest,
  snapshotIndex,
  isRollbackPromotion,
  markOf,
  rolledBackBy,
  withMark,
  withoutMark,
  originName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  FreightWithStatus,
  Promotion,
  Stage,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import { appendTimeline } from '../state/appended';
import { withoutHold } from '../state/facts';
import { rollbackAtStart } from './rollbackAtStart';
import { stageFacts } from '../../findings/collectFacts';

/**
 * Settles the marks of rollbacks that have changed nothing. One that was called
 * off loses its mark and its pause, unless its version is still failing. One
 * that failed or was superseded marks its version, even if it never started.
 */
export function settleMarks<S extends PipelineSnapshot>(
  snapshot: S,
  now: Date,
): S {
  const at = now.toISOString();
  return snapshot.promotions.reduce((before, stored) => {
    const stage = snapshotIndex(before).stage(stored.stage);
    const { phase, finishedAt, desiredState } = stored;
    const hasActed = desiredState || ['Running', 'Succeeded'].includes(phase);
    if (!stage) {
      return before;
    }
    if (!isRollbackPromotion(stored)) {
      // Promoting an older version without marking the newer one also pauses
      // automation. Lift that pause if the request is withdrawn before it starts.
      const isWithdrawn =
        finishedAt === at && !stored.startedAt && endedByChoice(before, stored);
      return stored.rollback && isWithdrawn
        ? liftPause(before, stage, stored, at)
        : before;
    }
    if (hasActed) {
      return phase === 'Succeeded' && finishedAt === at
        ? markSkipped(before, stored)
        : before;
    }
    const hasJustEnded = finishedAt === at && phase !== 'Succeeded';
    const isCalledOff =
      phase === 'Pending'
        ? isDismissedRequest(stored)
        : stored.rollback?.calledOff ||
          (hasJustEnded && endedByChoice(before, stored));
    const next = isCalledOff ? withCalledOff(before, stored) : before;
    const mayKeep = hasJustEnded || hasEffects(next, stored);
    if (isCalledOff && mayKeep && !isStillFailing(next, stage, stored)) {
      return liftPause(unmark(next, stored), stage, stored, at);
    }
    return hasJustEnded ? markAttempt(next, stored) : next;
  }, snapshot);
}

/** Marks the versions that a rollback has gone past, if a failure began with them. */
function markSkipped<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
): S {
  const { stage, freight } = promotion;
  const restored = snapshot.freight.filter(({ id }) => freight.includes(id));
  const wasHealthy = restored.every(
    ({ status }) => !own(status.verifiedIn, stage)?.leftWith?.length,
  );
  const skipped = snapshot.freight.filter(
    it =>
      !own(it.status.rolledBackFrom ?? {}, stage) &&
      restored.some(
        other => other.origin === it.origin && compareFreight(it, other) < 0,
      ) &&
      hasLeftFailing(snapshot, stage, it, wasHealthy),
  );
  return withMark(
    snapshot,
    skipped.map(({ id }) => id),
    stage,
    markOf(promotion),
  );
}

/** Whether a version failed to deploy to a healthy stage, or a check failed within a day of its verification. */
function hasLeftFailing(
  snapshot: PipelineSnapshot,
  stage: string,
  { id, status }: FreightWithStatus,
  wasHealthy: boolean,
): boolean {
  const verified = own(status.verifiedIn, stage);
  if (!verified) {
    return (
      wasHealthy &&
      snapshotIndex(snapshot).newestRun(stage, id)?.deploy === 'Failed'
    );
  }
  const { verifiedAt, leftWith = [] } = verified;
  return leftWith.some(
    ({ type, since }) =>
      type !== APPLIED &&
      toMillis(since) - toMillis(verifiedAt) <= MAX_RELEASE_AGE_MS,
  );
}

function endedByChoice({ conditions }: PipelineSnapshot, promotion: Promotion) {
  // A user's rollback that the engine has aborted was not called off by choice, so the user's
  // mark stays. A policy's rollback that the engine cancels after a recovery does count.
  const isOverruled =
    promotion.abortRequestedBy === ENGINE_ACTOR && !promotion.rollbackOf;
  return promotion.phase === 'Aborted'
    ? supersededBy(promotion) === undefined && !isOverruled
    : wasClosedUnmerged(conditions, promotion);
}

/** Whether its mark or a pause remains. */
function hasEffects(snapshot: PipelineSnapshot, promotion: Promotion) {
  return (
    snapshot.holds.some(({ stage }) => stage === promotion.stage) ||
    findMarks(snapshot, promotion).some(({ mark }) => mark)
  );
}

function withCalledOff<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
): S {
  const { id, rollback = { from: rolledBackBy(promotion) } } = promotion;
  const promotions = snapshot.promotions.map(it =>
    it.id === id ? { ...it, rollback: { ...rollback, calledOff: true } } : it,
  );
  return rollback.calledOff ? snapshot : { ...snapshot, promotions };
}

/** A version that was replaced while it was failing keeps its mark for good. */
function isStillFailing(
  snapshot: PipelineSnapshot,
  stage: Stage,
  promotion: Promotion,
): boolean {
  const { finishedAt } = promotion;
  const facts = stageFacts(snapshot, stage);
  const isReplaced = facts.promotions.some(
    ({ landing, freight }) =>
      finishedAt &&
      landing &&
      !landing.uncertain &&
      landing.at > finishedAt &&
      snapshot.freight.some(
        it =>
          freight.includes(it.id) &&
          hasOrigin(facts, promotion.freight, it.origin),
      ),
  );
  return (
    isReplaced ||
    listFailures(facts).some(
      it =>
        it.release.subject.freight.some(id =>
          rolledBackBy(promotion).includes(id),
        ) && followsRelease(facts, it),
    )
  );
}

/** Returns the promotion's freight that has its mark, or no mark in its stage. */
function findMarks(snapshot: PipelineSnapshot, promotion: Promotion) {
  const rollback = rollbackAtStart(snapshot, promotion);
  const marked = markedBy({ ...promotion, rollback });
  return snapshot.freight
    .filter(({ id }) => marked.includes(id))
    .map(({ id, status }) => ({
      id,
      mark: own(status.rolledBackFrom ?? {}, promotion.stage),
    }))
    .filter(({ mark }) => !mark || mark.promotionId === promotion.id);
}

function markAttempt<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
): S {
  const ids = findMarks(snapshot, promotion)
    .filter(({ mark }) => !mark?.ineffective)
    .map(({ id }) => id);
  const mark = { ...markOf(promotion), ineffective: true };
  return withMark(snapshot, ids, promotion.stage, mark);
}

function unmark<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
): S {
  return findMarks(snapshot, promotion)
    .filter(({ mark }) => mark)
    .reduce((next, { id }) => withoutMark(next, id, promotion.stage), snapshot);
}

function liftPause<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  promotion: Promotion,
  at: string,
): S {
  const { createdAt, startedAt, request, freight, rollbackOf } = promotion;
  const records = readStageRecords(snapshot, stage);
  // This promotion's pause may have replaced the pause of another return to an older
  // version. Lift it only if no such return is the latest release or is still in progress.
  const isOwn = (origin: string) =>
    hasOrigin(snapshot, freight, origin) &&
    !findLatestRelease(records, origin)?.promotion?.rollback &&
    !records.promotions.some(
      it =>
        it.id !== promotion.id &&
        it.rollback &&
        !it.finishedAt &&
        !it.rollback.calledOff,
    );
  return snapshot.holds
    .filter(
      hold =>
        hold.stage === stage.name &&
        [createdAt, request?.renewedAt, startedAt].includes(hold.at) &&
        (rollbackOf ? hold.by === promotion.requestedBy : hold.after) &&
        isOwn(hold.origin),
    )
    .reduce(
      (next, hold) =>
        appendTimeline(withoutHold(next, hold), {
          at,
          kind: 'hold.lifted',
          actor: ENGINE_ACTOR,
          stage: stage.name,
          message: `Automation was resumed for ${originName(hold.origin)} in ${
            stage.name
          }, because the rollback was called off.`,
        }),
      snapshot,
    );
}
