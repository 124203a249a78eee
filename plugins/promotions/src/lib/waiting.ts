import {
  BoardStage,
  Decision,
  Promotion,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { missingApprovals } from './approvals';

/** Ends the backend's message if approvals can no longer start a promotion. */
const OBSOLETE = 'Abort it, and promote again.';

/** What a pending promotion is waiting for. */
export interface Waiting {
  /** Number of missing approvals across all gates. */
  approvals: number;
  /** The other blocking requirements, excluding its position in the queue. */
  others: Requirement[];
}

/**
 * Uses the board's decision, because the promotion stores only the one from its
 * creation. The promotion's message is always current.
 */
export function waitingOf(
  stage: Pick<BoardStage, 'suggestion'>,
  promotion: Promotion,
): Waiting | undefined {
  if (promotion.message?.endsWith(OBSOLETE)) {
    return undefined;
  }
  const decision = stage.suggestion;
  return decision && promotion.freight.includes(decision.freight)
    ? fromDecision(decision)
    : undefined;
}

function fromDecision(decision: Decision): Waiting {
  return {
    approvals: missingApprovals(decision),
    others: decision.requirements.filter(
      ({ kind, status }) =>
        kind !== 'approval' && (status === 'Waiting' || status === 'Unmet'),
    ),
  };
}
