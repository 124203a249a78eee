import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  appendTimeline,
  assessRequest,
  isOpen,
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
 */
export function renewRequest(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  options: {
    actor: Actor;
    now: Date;
    request: { request?: boolean; requestOverride?: boolean };
  },
): EngineSnapshot {
  const { actor, now, request: flags } = options;
  const { id, phase, stage, freight, requestedBy } = promotion;
  if (phase !== 'Pending') {
    return snapshot;
  }
  const at = now.toISOString();
  const before = assessRequest(snapshot, promotion, now);
  const { state, outdatedBy, hadProblem, recoveredAt } = before.request;
  const renewed: Promotion = {
    ...promotion,
    requestedBy: actor.ref,
    trigger: actor.kind,
    request: {
      state: 'waiting',
      since: at,
      renewedAt: at,
      hadProblem: recoveredAt ? undefined : hadProblem,
    },
  };
  const promotions = snapshot.promotions.map(it =>
    it.id === id ? renewed : it,
  );
  const after = assessRequest({ ...snapshot, promotions }, renewed, now);
  const isUnattainable = ({ decision }: typeof before) =>
    (decision ? memberDecisions(decision) : [])
      .flatMap(({ requirements }) => requirements)
      .some(it => isOpen(it) && it.approval?.unattainable);
  const isTakeOver =
    flags.request && isUnattainable(before) && !isUnattainable(after);
  const isConfirmation =
    state === 'declined' ||
    outdatedBy === 'recovery' ||
    (flags.requestOverride &&
      state === 'rejected' &&
      after.request.state === 'needsOverride');
  if (!isTakeOver && !isConfirmation) {
    return snapshot;
  }
  const verb = isConfirmation ? 'Confirmed' : 'Took over';
  return appendTimeline(
    { ...snapshot, promotions },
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
}
