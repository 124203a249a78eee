import {
  CreatePromotionRequest,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  appendTimeline,
  assessRequest,
  isOpen,
  isRollbackPromotion,
  memberDecisions,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Actor } from '../../callers';
import { EngineSnapshot } from '../../changePipeline';

/**
 * Makes the actor the requester of a pending promotion, if that lets it proceed:
 * it was declined or is outdated by a recovery, the actor asks to override a
 * rejection, or its approval cannot be met only because of who requested it.
 *
 * @param options - `request` has the flags of the actor's request
 * @returns the snapshot, and whether the request was confirmed, not only taken over
 */
export function renewRequest(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  options: {
    actor: Actor;
    now: Date;
    request: Pick<
      CreatePromotionRequest,
      'request' | 'requestOverride' | 'rollback'
    >;
  },
): { next: EngineSnapshot; isConfirmation?: boolean } {
  const { actor, now, request: flags } = options;
  const { id, phase, stage, freight, requestedBy } = promotion;
  if (phase !== 'Pending') {
    return { next: snapshot };
  }
  const at = now.toISOString();
  const before = assessRequest(snapshot, promotion, now);
  const { state, outdatedBy, hadProblem, recoveredAt } = before.request;
  const takenOver = {
    ...promotion,
    requestedBy: actor.ref,
    trigger: actor.kind,
  };
  const renewed: Promotion = {
    ...takenOver,
    request: {
      state: 'waiting',
      since: at,
      renewedAt: at,
      hadProblem: recoveredAt ? undefined : hadProblem,
    },
  };
  const withPromotion = (changed: Promotion) => ({
    ...snapshot,
    promotions: snapshot.promotions.map(it => (it.id === id ? changed : it)),
  });
  const after = assessRequest(withPromotion(renewed), renewed, now);
  const isUnattainable = ({ decision }: typeof before) =>
    (decision ? memberDecisions(decision) : [])
      .flatMap(({ requirements }) => requirements)
      .some(it => isOpen(it) && it.approval?.unattainable);
  const isTakeOver =
    flags.request && isUnattainable(before) && !isUnattainable(after);
  // A caller that rules out a rollback does not confirm one.
  const mayConfirm =
    flags.rollback !== false || !isRollbackPromotion(promotion);
  const isConfirmation =
    mayConfirm &&
    (state === 'declined' ||
      outdatedBy === 'recovery' ||
      (flags.requestOverride &&
        state === 'rejected' &&
        after.request.state === 'needsOverride'));
  if (!isTakeOver && !isConfirmation) {
    return { next: snapshot };
  }
  const verb = isConfirmation ? 'Confirmed' : 'Took over';
  const next = appendTimeline(
    withPromotion(isConfirmation ? renewed : takenOver),
    {
      at,
      kind: 'promotion.confirmed',
      actor: actor.ref,
      stage,
      freight: freight[0],
      promotionId: id,
      message: `${verb} the ${promotionName(snapshot, promotion)}.`,
      data: { previousRequester: requestedBy },
    },
  );
  return { next, isConfirmation };
}
