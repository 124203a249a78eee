import { NotFoundError } from '@backstage/errors';
import {
  MergeBlocker,
  mergeBlockers,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { queryPipeline } from '../changePipeline';
import { PipelineAccess } from '../PipelineAccess';

/** Evaluates the rules now, because the pass that records them may be late. */
export async function readMergeBlockers(
  access: PipelineAccess,
  pipelineId: string,
  promotionId: string,
): Promise<MergeBlocker[]> {
  const blockers = await queryPipeline(access, pipelineId, snapshot => {
    const promotion = snapshot.promotions.find(({ id }) => id === promotionId);
    return (
      promotion && mergeBlockers(snapshot, promotion, access.now()).blockers
    );
  });
  if (!blockers) {
    throw new NotFoundError(`Promotion ${promotionId} not found.`);
  }
  return blockers;
}
