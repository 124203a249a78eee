import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  appendTimeline,
  memberDecisions,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Actor } from '../../callers';
import { EngineSnapshot } from '../../changePipeline';

/**
 * Makes the actor the requester of a pending promotion whose approval cannot be
 * met only because its requester may not approve it.
 *
 * @param options - `decideFor` decides the promotion for a requester
 */
export function takeOver(
  snapshot: EngineSnapshot,
  promotion: Promotion,
  options: { actor: Actor; now: Date; decideFor(ref: string): Decision },
): EngineSnapshot {
  const { actor, now, decideFor } = options;
  const isUnattainable = (requester: string) =>
    memberDecisions(decideFor(requester))
      .flatMap(({ requirements }) => requirements)
      .some(({ approval }) => approval?.unattainable);
  const { id, phase, stage, freight, requestedBy } = promotion;
  if (
    phase !== 'Pending' ||
    !isUnattainable(requestedBy) ||
    isUnattainable(actor.ref)
  ) {
    return snapshot;
  }
  const promotions = snapshot.promotions.map(item =>
    item.id === id
      ? { ...item, requestedBy: actor.ref, trigger: actor.kind }
      : item,
  );
  return appendTimeline(
    { ...snapshot, promotions },
    {
      at: now.toISOString(),
      kind: 'promotion.confirmed',
      actor: actor.ref,
      stage,
      freight: freight[0],
      promotionId: id,
      message: `Took over the ${promotionName(snapshot, promotion)}.`,
      data: { previousRequester: requestedBy },
    },
  );
}
