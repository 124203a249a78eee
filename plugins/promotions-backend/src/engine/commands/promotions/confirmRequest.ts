import { ConflictError } from '@backstage/errors';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  isMergeAwaitingUpstream,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { assessRequest } from '../../../planner/pass/requests';
import { Actor } from '../../callers';
import { changePipeline } from '../../changePipeline';
import { decidePromotion } from './decidePromotion';
import { findPending } from './existingPromotion';
import { toConfirmationIntent } from './intent';
import { startDespiteUpstream } from './renewRequest';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Repeats a pending request: a rollback whose stage has recovered, or the promotion
 * of a version that fails in an earlier stage. Unlike a repeated
 * request, it never creates another one if the first has been withdrawn meanwhile.
 * It also releases a pull request that such a failure holds.
 *
 * @throws ConflictError if there is nothing to confirm
 * @throws PromotionRefusedError like `createPromotion`
 */
export function confirmRequest(
  access: PipelineAccess,
  { id, pipelineId }: Pick<Promotion, 'id' | 'pipelineId'>,
  actor: Actor,
): Promise<Promotion> {
  return changePipeline(access, pipelineId, async (snapshot, now) => {
    const findIn = ({ promotions }: PipelineSnapshot) =>
      promotions.find(it => it.id === id);
    const running = findIn(snapshot);
    if (running?.phase === 'Running' && isMergeAwaitingUpstream(running)) {
      const intent = toConfirmationIntent(running);
      return {
        next: startDespiteUpstream(snapshot, id, { intent, actor, now }),
        result: running,
        complete: after => findIn(after) ?? running,
      };
    }
    const promotion = findPending(snapshot, id);
    const { request, message } = assessRequest(snapshot, promotion, now);
    if (request.outdatedBy !== 'recovery' && !request.awaitsUpstream) {
      throw new ConflictError(`There is nothing to confirm. ${message}`);
    }
    const submission = { intent: toConfirmationIntent(promotion), actor };
    const { next, complete } = await decidePromotion(
      access,
      snapshot,
      submission,
      now,
    );
    return {
      next,
      result: promotion,
      complete: after => {
        complete?.(after);
        return findIn(after) ?? promotion;
      },
    };
  });
}
