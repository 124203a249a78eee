import { ConflictError } from '@backstage/errors';
import {
  DeclineRequest,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  promotionName,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { assessRequest } from '../../../planner/pass/requests';
import { Actor } from '../../callers';
import { changePipeline } from '../../changePipeline';
import { assertActive } from '../../lookup';
import { findPending } from './existingPromotion';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Declines the override that a pending promotion requests. The promotion does
 * not start until a user requests it again.
 *
 * @throws ConflictError if it does not request an override
 */
export function declineRequest(
  access: PipelineAccess,
  { id, pipelineId }: Pick<Promotion, 'id' | 'pipelineId'>,
  body: DeclineRequest,
  actor: Actor,
): Promise<Promotion> {
  const comment = body.comment?.trim() || undefined;
  return changePipeline(access, pipelineId, (snapshot, now) => {
    assertActive(snapshot);
    const promotion = findPending(snapshot, id);
    const { request, message } = assessRequest(snapshot, promotion, now);
    if (request.state !== 'needsOverride') {
      throw new ConflictError(`No override is requested. ${message}`);
    }
    const declined = { by: actor.ref, comment };
    const promotions = snapshot.promotions.map(it =>
      it === promotion ? { ...it, request: { ...request, declined } } : it,
    );
    const name = promotionName(snapshot, promotion);
    return {
      next: appendTimeline(
        { ...snapshot, promotions },
        {
          at: now.toISOString(),
          kind: 'promotion.declined',
          actor: actor.ref,
          stage: promotion.stage,
          freight: promotion.freight[0],
          promotionId: id,
          message: withCause(`Declined the override for the ${name}`, comment),
          data: { comment },
        },
      ),
      result: promotion,
      complete: after => after.promotions.find(it => it.id === id) ?? promotion,
    };
  });
}
