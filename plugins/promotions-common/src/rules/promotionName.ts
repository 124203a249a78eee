import { setNameIn } from '../versions/name';
import { PipelineSnapshot, Promotion } from '../model';
import { promotionPhrase } from '../versions/rollbackPromotion';

/**
 * Names a promotion in a sentence: "promotion of 1.2.0 to prod", or "rollback
 * of prod to 1.1.0".
 */
export function promotionName(
  snapshot: Pick<PipelineSnapshot, 'freight'>,
  promotion: Promotion,
): string {
  const versions = setNameIn(snapshot, promotion.freight);
  return promotionPhrase(promotion, versions, promotion.stage);
}
