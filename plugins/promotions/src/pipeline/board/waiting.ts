import {
  BoardStage,
  Decision,
  Promotion,
  Requirement,
  Verdict,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { missingApprovals } from '../../model/approvals';
import { isDecisionFor } from '../../model/freightSets';

/** The unmet requirements of a pending promotion. */
export interface Waiting {
  /** Number of missing approvals across all gates. */
  approvals: number;
  /** The other blocking requirements, excluding its position in the queue. */
  others: Requirement[];
}

/**
 * Uses the board's decision, because the promotion stores only the one from its
 * creation. Only its message explains a request that is not live.
 */
export function waitingOf(
  { suggestion }: Pick<BoardStage, 'suggestion'>,
  promotion: Promotion,
): Waiting | undefined {
  return isLiveRequest(promotion) &&
    suggestion &&
    promotion.freight.includes(suggestion.freight)
    ? fromDecision(suggestion)
    : undefined;
}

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

function fromDecision(decision: Decision): Waiting {
  return {
    approvals: missingApprovals(decision),
    others: decision.requirements.filter(
      ({ kind, status }) => kind !== 'approval' && isOpen({ status }),
    ),
  };
}
