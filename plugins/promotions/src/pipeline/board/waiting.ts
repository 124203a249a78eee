import {
  BoardStage,
  Promotion,
  Verdict,
} from '@promotions/backstage-plugin-promotions-common';
import { isDecisionFor } from '../../model/freightSets';

/** Returns the verdict to show for a pending promotion. */
export function queuedVerdict(
  { suggestion }: Pick<BoardStage, 'suggestion'>,
  promotion: Promotion,
): Verdict {
  const isBlocked =
    suggestion?.verdict === 'Blocked' &&
    isDecisionFor(suggestion, promotion.freight);
  return isBlocked ? 'Blocked' : 'Waiting';
}
