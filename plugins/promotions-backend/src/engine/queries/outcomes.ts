import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { releaseOutcome } from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';

/** Adds the outcome of the whole release to each promotion of a pipeline. */
export async function withOutcomes<P extends Promotion>(
  store: Pick<Store, 'readPromotionOutcomes'>,
  pipelineId: string,
  promotions: readonly P[],
): Promise<P[]> {
  const followed = await store.readPromotionOutcomes(pipelineId, promotions);
  return promotions.map(promotion => ({
    ...promotion,
    outcome: releaseOutcome({ promotion, ...followed.get(promotion.id) }),
  }));
}
