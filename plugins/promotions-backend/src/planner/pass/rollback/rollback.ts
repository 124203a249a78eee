import {
  findHold,
  snapshotIndex,
  originName,
  namesOfChange,
  timelineMembers,
  AutoRollback,
  PipelineSnapshot,
  ENGINE_ACTOR,
  takesPromotions,
  permissionToLift,
  policyActor,
  isRollbackPromotion,
  hasOrigin,
  assessRollback,
  own,
  toInstant,
  toMillis,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Promotion,
  Stage,
  formatDuration,
} from '@promotions/backstage-plugin-promotions-common';
import { hasPromotionEnded } from '../state/work';
import { noChanges, PassChanges } from '../changes';
import { PassContext } from '../context';
import { newPromotion } from '../promotions';
import { stopPromotion } from '../stopPromotion';
import { isObservedSince } from '../problems/gracePeriod';
import { listCases, RollbackCase } from './cases';
import { findEarlierRollback, lastRollback } from './lastRollback';
import { withReleasedPlan } from './releasedPlan';
import { newRollbackStatus, rollbackStatus } from './status';
import {
  RollbackTarget,
  chooseRollbackTarget,
  yieldsToPolicy,
} from './rollbackTarget';

/** An incident in a stage that a policy rolls back. */
interface Case {
  context: PassContext;
  stage: Stage;
  policy: AutoRollback;
  incident: RollbackCase;
}

/**
 * Rolls a stage back once a failure has lasted for the policy's grace period,
 * or reports why it does not. The `RolledBack` condition shows the outcome.
 */
export function planRollback(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot } = context;
  for (const stage of snapshot.pipeline.stages.filter(takesPromotions)) {
    const cases = casesOf(context, stage);
    cases.forEach(each => planCase(each, changes));
    const affected = cases.flatMap(({ incident }) => incident.entries);
    snapshot.current
      .filter(entry => entry.stage === stage.name && !affected.includes(entry))
      .forEach(entry => closeStatus(context, stage, entry, changes));
  }
  return changes;
}

/** Returns the instants at which grace periods end. */
export function gracePeriodEnds(context: PassContext): string[] {
  return context.snapshot.pipeline.stages
    .flatMap(stage => casesOf(context, stage))
    .map(dueAt)
    .filter(at => at > context.now.getTime())
    .map(toInstant);
}

/** Returns when a policy rolls a stage back, if it only waits for its grace period. */
export function findRollbackDue(
  snapshot: PipelineSnapshot,
  stage: Stage,
): string | undefined {
  const policy = own(snapshot.autoRollback, stage.name);
  const isWaiting = (entry: CurrentFreight) =>
    rollbackStatus(snapshot, stage, entry)?.reason === 'GracePeriod';
  const incident =
    policy &&
    snapshot.current.some(it => it.stage === stage.name && isWaiting(it)) &&
    listCases(snapshot, stage, policy).find(
      ({ entries, facts, failure }) =>
        entries.some(isWaiting) &&
        !assessRollback(facts, failure, undefined).nothingElse,
    );
  return incident ? toInstant(dueAt({ incident })) : undefined;
}

/**
 * Holds the stage when an automatic rollback starts, so that a policy does not
 * promote the next version into an incident. A user's rollback has had its hold
 * since the request, unless it was called off in between.
 */
export function holdAfterRollback(
  { snapshot, now }: PassContext,
  promotion: Promotion,
  changes: PassChanges,
) {
  const { stage, requestedBy: by, rollbackOf, rollback, reason } = promotion;
  const isRevived =
    rollback?.calledOff && own(snapshot.autoPromotion, stage)?.enabled;
  const at = now.toISOString();
  for (const { id, origin } of snapshot.freight) {
    const existing = findHold(snapshot, stage, origin);
    // Replacing a deliberate hold would let more users lift it.
    const isHeld = existing && permissionToLift(existing) === 'hold';
    if (
      (rollbackOf || isRevived) &&
      promotion.freight.includes(id) &&
      !isHeld
    ) {
      const after = isRevived ? { after: 'rollback' as const } : {};
      const hold = { stage, origin, by, at, reason, ...after };
      changes.holdsSet.push(hold);
      changes.timeline.push({
        at,
        actor: by,
        stage,
        kind: 'hold.set',
        freight: rollbackOf,
        message: `Automation is paused for ${originName(
          origin,
        )} in ${stage} until it is resumed.`,
        data: { ...hold },
      });
    }
  }
}

function casesOf(context: PassContext, stage: Stage): Case[] {
  const { snapshot } = context;
  const policy = own(snapshot.autoRollback, stage.name);
  const promotions = snapshotIndex(snapshot).promotions(stage.name);
  // A running promotion is about to change what the stage runs.
  if (
    !policy?.enabled ||
    snapshot.unconfirmed ||
    snapshot.pausedSince !== undefined ||
    !takesPromotions(stage) ||
    promotions.some(({ phase }) => phase === 'Running')
  ) {
    return [];
  }
  // A policy rolls back once. If the restored version fails too, there is nothing
  // to refuse: the stage has been rolled back, and its status keeps saying so.
  const isRolledBack = (incident: RollbackCase) =>
    findEarlierRollback(snapshot, stage, incident)?.phase === 'Succeeded';
  return listCases(snapshot, stage, policy)
    .filter(incident => !isRolledBack(incident))
    .filter(({ entries }) => !entries.some(e => isRollingBack(context, e)))
    .map(incident => ({ context, stage, policy, incident }));
}

function isRollingBack({ snapshot }: PassContext, entry: CurrentFreight) {
  return snapshotIndex(snapshot)
    .promotions(entry.stage)
    .some(
      promotion =>
        !hasPromotionEnded(promotion) &&
        !yieldsToPolicy(promotion) &&
        isRollbackPromotion(promotion) &&
        hasOrigin(snapshot, promotion.freight, entry.origin),
    );
}

function planCase(each: Case, changes: PassChanges) {
  const { context, stage, policy, incident } = each;
  const isDue = dueAt(each) <= context.now.getTime();
  const actor = policyActor(policy.policy);
  const back = chooseRollbackTarget(context, stage, incident, actor);
  const { message } = incident.evidence;
  if ('waitsFor' in back) {
    // Keep an earlier refusal while waiting for git. Otherwise, the status would
    // alternate, and the refusal would be notified again.
    const isRefused = incident.entries.some(
      it =>
        rollbackStatus(context.snapshot, stage, it)?.reason === 'NotPossible',
    );
    if (!isRefused) {
      setStatus(
        each,
        'GracePeriod',
        `The policy waits. ${back.waitsFor}`,
        changes,
      );
    }
  } else if ('why' in back) {
    if (isDue) {
      refuse(each, back.why, changes);
    } else {
      incident.entries.forEach(it => closeStatus(context, stage, it, changes));
    }
  } else if (isDue && isConfirmed(each)) {
    rollBack(each, back, changes);
  } else {
    const grace = formatDuration(incident.gracePeriod);
    const text = `${message} ${
      stage.name
    } will be rolled back if this lasts for ${grace}${
      incident.gracePeriod > (policy.gracePeriod ?? 0)
        ? ', its progress deadline'
        : ''
    }.`;
    setStatus(each, 'GracePeriod', text, changes);
  }
}

function dueAt({ incident }: Pick<Case, 'incident'>): number {
  return toMillis(incident.evidence.since) + incident.gracePeriod;
}

/**
 * Whether the check has failed again after the grace period, and the controller
 * has reported since the failure began. Until it has, another change may be
 * missing: Flux lists one only when its health check has ended.
 */
function isConfirmed(each: Case): boolean {
  const { evidence, facts, failure } = each.incident;
  return (
    evidence.condition === undefined ||
    (isObservedSince(evidence.condition, dueAt(each)) &&
      facts.conditions
        .filter(it => it.diagnosis?.changes)
        .every(it => isObservedSince(it, toMillis(failure.since))))
  );
}

function rollBack(
  each: Case,
  { members, decision, release }: RollbackTarget,
  changes: PassChanges,
) {
  const { context, stage, policy, incident } = each;
  const { snapshot, now } = context;
  const { from, evidence } = incident;
  const [freight, ...others] = members;
  const [rollbackOf] = from;
  const requestedBy = policyActor(policy.policy);
  const fresh = newPromotion({
    id: context.newId(),
    pipelineId: snapshot.pipelineId,
    stage,
    freight,
    with: others,
    current: snapshot.current,
    decision,
    trigger: 'policy',
    requestedBy,
    reason: evidence.message,
    rollbackOf,
    rollback: {
      from,
      evidence,
      ...(release && { planOf: release.promotion.id }),
    },
    now,
  });
  const created = release ? withReleasedPlan(fresh, release) : fresh;
  const [bad, good] = namesOfChange(snapshot, from, created.promotion.freight);
  const message = `Rolling back ${stage.name} from ${bad} to ${good}. ${evidence.message}`;
  const replaced = members.flatMap(({ id }) =>
    snapshotIndex(snapshot).inFlight(stage.name, id),
  );
  const ending = {
    abortRequestedBy: ENGINE_ACTOR,
    message: 'Superseded by an automatic rollback.',
  };
  new Set(replaced).forEach(it =>
    stopPromotion(
      context,
      changes,
      it,
      ending,
      'was aborted before it started',
    ),
  );
  changes.promotionsCreated.push(created);
  changes.timeline.push({
    at: now.toISOString(),
    actor: requestedBy,
    stage: stage.name,
    kind: 'promotion.created',
    freight: freight.id,
    promotionId: created.promotion.id,
    message,
    data: { policy: policy.policy, rollbackOf, evidence, decision },
  });
  // The condition stays after the rollback has ended, so its message has no tense.
  const status = `Automatic rollback of ${stage.name} from ${bad} to ${good}. ${evidence.message}`;
  setStatus(each, 'Promoted', status, changes);
}

/** Notifies once per incident. Every pass tries again. */
function refuse(each: Case, why: string, changes: PassChanges) {
  const { context, stage, policy, incident } = each;
  const { evidence, entries, from } = incident;
  const message = `${evidence.message} Automatic rollback is not possible. ${why}`;
  if (setStatus(each, 'NotPossible', `${why} ${evidence.message}`, changes)) {
    changes.timeline.push({
      at: context.now.toISOString(),
      kind: 'rollback.refused',
      actor: policyActor(policy.policy),
      stage: stage.name,
      freight: from[0],
      message,
      data: { policy: policy.policy, evidence, ...timelineMembers(entries) },
    });
  }
}

/** @returns whether the status has changed */
function setStatus(
  { context, stage, incident }: Case,
  reason: 'GracePeriod' | 'Promoted' | 'NotPossible',
  message: string,
  changes: PassChanges,
): boolean {
  const { snapshot, now } = context;
  let hasChanged = false;
  for (const entry of incident.entries) {
    const freight = incident.from.find(
      id => snapshotIndex(snapshot).freight(id)?.origin === entry.origin,
    );
    const previous = rollbackStatus(snapshot, stage, entry);
    if (previous?.reason !== reason || previous.freight !== freight) {
      hasChanged = true;
      changes.conditions.push(
        newRollbackStatus({ stage, entry, freight, reason, message, now }),
      );
    } else if (previous.message !== message) {
      changes.conditions.push({ ...previous, message });
    }
  }
  return hasChanged;
}

/** A rollback stays on display until its hold is lifted or a fix is released. */
function closeStatus(
  context: PassContext,
  stage: Stage,
  entry: CurrentFreight,
  changes: PassChanges,
) {
  const { snapshot, now } = context;
  const previous = rollbackStatus(snapshot, stage, entry);
  if (!previous || previous.reason === 'Over') {
    return;
  }
  const isInEffect =
    findHold(snapshot, stage.name, entry.origin) &&
    lastRollback(snapshot, stage, [entry]);
  if (
    previous.reason !== 'Promoted' ||
    !(isInEffect || isRollingBack(context, entry))
  ) {
    const { freight } = previous;
    changes.conditions.push(
      newRollbackStatus({
        stage,
        entry,
        freight,
        reason: 'Over',
        message: '',
        now,
      }),
    );
  }
}
