import {
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  planDefinition,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { assessRequest } from '../../../planner/pass/requests';
import { digestsIn, planOfMembers } from '../../approvals/reviewedPlans';
import { Actor } from '../../callers';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Moves a waiting promotion to the current plan, if the actor has reviewed that
 * plan for every member. The actor becomes the requester, so that they cannot
 * also approve it.
 *
 * @param options - `plan` is that of the request
 */
export function confirmPlan(
  snapshot: EngineSnapshot,
  promotionId: string,
  options: { stage: Stage; plan: string | undefined; actor: Actor; now: Date },
): EngineSnapshot {
  const { stage, plan, actor, now } = options;
  const promotion = snapshot.promotions.find(({ id }) => id === promotionId);
  if (
    plan === undefined ||
    promotion?.phase !== 'Pending' ||
    assessRequest(snapshot, promotion, now).request.outdatedBy !== 'plan'
  ) {
    return snapshot;
  }
  const current = digestsIn(planOfMembers(snapshot, stage, promotion.freight));
  if (!current.every(digest => digestsIn(plan).includes(digest))) {
    return snapshot;
  }
  const confirmed: Promotion = {
    ...promotion,
    requestedBy: actor.ref,
    trigger: actor.kind,
    planDigest: planDefinition(stage).digest,
    // If the promotion still has to wait, the same write binds it to the current plan.
    boundPlan: undefined,
  };
  const promotions = snapshot.promotions.map(item =>
    item.id === promotion.id ? confirmed : item,
  );
  const name = promotionName(snapshot, promotion);
  return appendTimeline(
    { ...snapshot, promotions },
    {
      at: now.toISOString(),
      kind: 'promotion.confirmed',
      actor: actor.ref,
      stage: stage.name,
      freight: promotion.freight[0],
      promotionId: promotion.id,
      message: `Confirmed the changed plan of the ${name}.`,
      data: { plan, previousRequester: promotion.requestedBy },
    },
  );
}
