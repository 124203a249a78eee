import { PromotionsApi } from '../../api/PromotionsApi';
import { BoardStage } from '../../api/schemas';
import { awaitsFirstPromotion, describeObstacles } from './readiness';

/**
 * Says why a promotion is likely to fail: its preview fails for a lasting reason, or the
 * stage is not ready for its first one. A caller who may check neither gets no answer.
 */
export async function findLikelyFailure(
  api: Pick<PromotionsApi, 'previewPromotion' | 'getStageReadiness'>,
  pipelineId: string,
  stage: BoardStage,
  [freight, ...others]: string[],
): Promise<string | undefined> {
  const request = {
    stage: stage.name,
    freight,
    with: others.length > 0 ? others : undefined,
  };
  const preview = await api
    .previewPromotion(pipelineId, request)
    .catch(() => undefined);
  if (preview?.fails) {
    return preview.message;
  }
  const readiness = awaitsFirstPromotion(stage)
    ? await api.getStageReadiness(pipelineId, stage.name).catch(() => undefined)
    : undefined;
  return (readiness && describeObstacles(readiness)) || undefined;
}
