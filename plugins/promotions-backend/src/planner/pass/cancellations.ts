import {
  isAfterRequest,
  snapshotIndex,
  versionsIn,
  ENGINE_ACTOR,
  isManualHold,
  listFailures,
  rolledBackBy,
  supersedingActor,
  own,
  ABORTED_BY_PAUSE,
  predatesPause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  compareFreight,
  FreightWithStatus,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { findCondition } from './state/conditions';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { findReplaced } from './rollback/cases';
import { rollbackAtStart } from './rollback/rollbackAtStart';
import { Ending, stopPromotion } from './stopPromotion';
import { stageFacts } from '../findings/collectFacts';

/**
 * Aborts pending promotions that are superseded or no longer needed, and all
 * that are older than a pause of automation.
 */
export function planCancellations(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot } = context;
  const index = snapshotIndex(snapshot);
  for (const promotion of snapshot.promotions) {
    const paused = predatesPause(promotion.createdAt, snapshot.pausedSince)
      ? { abortRequestedBy: ENGINE_ACTOR, message: ABORTED_BY_PAUSE }
      : undefined;
    if (
      paused &&
      promotion.phase === 'Running' &&
      !promotion.abortRequestedBy
    ) {
      // This wakes a worker, which ends it.
      changes.promotionsUpdated.push({ id: promotion.id, ...paused });
    }
    if (promotion.phase !== 'Pending') {
      continue;
    }
    const members = promotion.freight.flatMap(id => index.freight(id) ?? []);
    const ending = [
      paused,
      ...members.map(member => superseded(context, promotion, member)),
      rollbackCancelled(context, promotion, members),
    ].find(Boolean);
    if (ending) {
      stopPromotion(context, changes, promotion, ending);
    }
  }
  return changes;
}

/**
 * A newer version has entered the stage since the request. A rollback is
 * superseded by any version that it was not meant to replace.
 */
function superseded(
  { snapshot }: PassContext,
  promotion: Promotion,
  member: FreightWithStatus,
): Ending | undefined {
  const entry = snapshot.current.find(
    ({ stage, origin }) =>
      stage === promotion.stage && origin === member.origin,
  );
  const current = entry && snapshotIndex(snapshot).freight(entry.freight);
  const from =
    rollbackAtStart(snapshot, promotion)?.from ?? rolledBackBy(promotion);
  if (!current || current === member || from.includes(current.id)) {
    return undefined;
  }
  // A policy can request a promotion in the same pass in which the current version
  // entered. It then knew of that version, so equal times do not supersede its request.
  const wasKnown = promotion.trigger === 'policy' && !promotion.rollbackOf;
  const isSuperseded =
    isAfterRequest(promotion, entry.since, wasKnown) &&
    (from.length > 0 || compareFreight(current, member) < 0);
  const [version] = versionsIn(snapshot, [current.id, member.id]);
  return isSuperseded
    ? {
        abortRequestedBy: supersedingActor({ id: entry.promotionId ?? '' }),
        message: `Superseded by ${version}.`,
      }
    : undefined;
}

/**
 * An automatic rollback was disabled or put on hold, or the stage has
 * recovered.
 */
function rollbackCancelled(
  { snapshot }: PassContext,
  promotion: Promotion,
  members: FreightWithStatus[],
): Ending | undefined {
  const { stage: name, rollbackOf } = promotion;
  const stage = snapshotIndex(snapshot).stage(name);
  if (!stage || rollbackOf === undefined) {
    return undefined;
  }
  const ending = (message: string) => ({
    abortRequestedBy: ENGINE_ACTOR,
    message,
  });
  if (!own(snapshot.autoRollback, name)?.enabled) {
    return ending(`Automatic rollback was disabled for ${name}.`);
  }
  const isHeld = snapshot.holds.some(
    hold =>
      hold.stage === name &&
      members.some(({ origin }) => origin === hold.origin) &&
      isManualHold(hold) &&
      isAfterRequest(promotion, hold.at, false),
  );
  if (isHeld) {
    return ending(`A user paused automation in ${name}.`);
  }
  const failed = promotion.rollback?.evidence?.condition;
  const facts = stageFacts(snapshot, stage);
  const isFailing =
    (failed && findCondition(snapshot, failed)?.status === 'Unknown') ||
    listFailures(facts).some(
      it =>
        (it.state === 'failed' || it.state === 'retrying') &&
        findReplaced(facts, it).from.includes(rollbackOf),
    );
  return isFailing
    ? undefined
    : ending(`The rollback is no longer needed: ${name} has recovered.`);
}
