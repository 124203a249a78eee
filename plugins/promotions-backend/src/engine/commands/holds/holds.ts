import {
  FreightWithStatus,
  Hold,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  findHold,
  hasAutoPromotion,
  isManualHold,
  originName,
  permissionToLift,
  selectCandidates,
  whyProtected,
  withoutPipelinePauses,
  ENGINE_ACTOR,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { changeFreight } from '../../../planner/pass/state/freight';
import { withHolds, withoutHold } from '../../../planner/pass/state/facts';
import { Actor } from '../../callers';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Sets a hold on the origin when a user promotes freight other than the
 * candidate for automatic promotion. Promoting the candidate lifts the hold.
 * An explicit hold is never replaced, and only its author lifts it in this way.
 */
export function holdAfter(
  snapshot: EngineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  { rollback, decision, trainId }: Promotion,
  actor: Actor,
  now: Date,
): EngineSnapshot {
  const key = { stage: stage.name, origin: freight.origin };
  const existing = findHold(snapshot, stage.name, freight.origin);
  const isVerification = snapshot.current.some(
    it =>
      it.stage === stage.name && it.freight === freight.id && it.adoptedFrom,
  );
  // Verifying an adopted version says nothing about what should follow it.
  if (isVerification && !rollback) {
    return snapshot;
  }
  // Without automatic promotion, no hold is needed. One that an automatic
  // rollback has left is lifted by the next promotion that is not a rollback.
  if (!hasAutoPromotion(snapshot, stage)) {
    return existing && !isManualHold(existing) && !rollback
      ? resume(snapshot, key, actor, now)
      : snapshot;
  }
  if (
    actor.kind !== 'person' ||
    (existing?.explicit && existing.by !== actor.ref)
  ) {
    return snapshot;
  }
  const lifted = withoutHold(snapshot, key);
  // The policy would choose the freight too, once its artifacts are pushed.
  const pushed = freight.missing
    ? changeFreight(lifted, freight.id, { missing: undefined })
    : lifted;
  // Freight that only needs a manual promotion does not overrule the policy.
  const candidate = selectCandidates({
    // The hold outlasts a pause of the whole pipeline, so evaluate the policy
    // without that pause. For example, a new pipeline has no candidate until it
    // is checked, but promoting its newest version does not overrule the policy.
    snapshot: withoutPipelinePauses(pushed),
    stage,
    now,
    baseline: freight,
  }).find(c => c.origin === freight.origin);
  if (candidate?.candidate !== freight.id) {
    if (existing?.explicit) {
      return snapshot;
    }
    if (trainId && !rollback) {
      const reason = `A train releases ${displayVersion(freight)}.`;
      return holdForTrain(snapshot, key, { after: 'train', reason, now });
    }
    // Replacing a hold must not change who may lift it.
    const isRecovery = existing
      ? permissionToLift(existing) === 'promote'
      : rollback;
    const earlier = rollback ? undefined : (existing?.cause ?? existing?.after);
    return hold(snapshot, {
      ...key,
      by: actor.ref,
      at: now.toISOString(),
      reason: rollback?.from.length
        ? `A rollback to ${displayVersion(freight)} was requested.`
        : `${displayVersion(freight)} was promoted manually.`,
      ...(isRecovery && { after: earlier ?? 'rollback' }),
    });
  }
  // Keep the hold if the request has to wait, because it may never start. Also keep
  // it if it protects an outside change, which the promotion has not overwritten yet.
  return lifted.holds.length === snapshot.holds.length ||
    decision.verdict !== 'Eligible' ||
    whyProtected(snapshot, stage)
    ? snapshot
    : resume(snapshot, key, actor, now);
}

/**
 * Pauses automatic promotion, unless it is paused already. The hold is the engine's,
 * because a user's would also keep a policy from rolling the stage back.
 */
export function holdForTrain(
  snapshot: EngineSnapshot,
  key: Pick<Hold, 'stage' | 'origin'>,
  { now, ...cause }: Pick<Hold, 'after' | 'reason'> & { now: Date },
): EngineSnapshot {
  return findHold(snapshot, key.stage, key.origin)
    ? snapshot
    : hold(snapshot, {
        ...key,
        ...cause,
        by: ENGINE_ACTOR,
        at: now.toISOString(),
      });
}

/** Sets or replaces a hold, and adds a timeline entry. */
export function hold(snapshot: EngineSnapshot, set: Hold): EngineSnapshot {
  const { stage, origin, by, at, reason } = set;
  return appendTimeline(withHolds(snapshot, [set]), {
    at,
    kind: 'hold.set',
    actor: by,
    stage,
    message: `Automation was paused for ${originName(origin)} in ${stage}.${
      reason ? ` ${reason}` : ''
    }`,
  });
}

/** Lifts a hold, and adds a timeline entry. */
export function resume(
  snapshot: EngineSnapshot,
  { stage, origin }: Pick<Hold, 'stage' | 'origin'>,
  actor: Pick<Actor, 'ref'>,
  now: Date,
): EngineSnapshot {
  return appendTimeline(withoutHold(snapshot, { stage, origin }), {
    at: now.toISOString(),
    kind: 'hold.lifted',
    actor: actor.ref,
    stage,
    message: `Automation was resumed for ${originName(origin)} in ${stage}.`,
  });
}
