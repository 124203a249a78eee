import { ConflictError } from '@backstage/errors';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { assessRequest } from '@promotions/backstage-plugin-promotions-common/engine';
import { Actor } from '../../callers';
import { changePipeline, PipelineAccess } from '../../changePipeline';
import { assertActive, findPermittedStage } from '../../lookup';
import { findPending } from './existingPromotion';
import { confirmPending } from './renewRequest';

/**
 * Confirms a rollback whose stage has recovered. Unlike a repeated request, it
 * never creates another one if the first has been withdrawn meanwhile.
 *
 * @throws ConflictError if the promotion is not outdated by a recovery
 */
export function confirmRequest(
  access: PipelineAccess,
  { id, pipelineId }: Pick<Promotion, 'id' | 'pipelineId'>,
  actor: Actor,
): Promise<Promotion> {
  return changePipeline(access, pipelineId, (snapshot, now) => {
    assertActive(snapshot);
    const promotion = findPending(snapshot, id);
    findPermittedStage(snapshot, promotion.stage, actor);
    const { request, message } = assessRequest(snapshot, promotion, now);
    if (request.outdatedBy !== 'recovery') {
      throw new ConflictError(`There is no recovery to confirm. ${message}`);
    }
    return {
      next: confirmPending(snapshot, promotion, actor, now),
      result: promotion,
      complete: after => after.promotions.find(it => it.id === id) ?? promotion,
    };
  });
}
