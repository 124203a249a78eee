import {
  BoardStage,
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { hasDrift } from '@promotions/backstage-plugin-promotions-common/pages';

/**
 * State of a stage's promote button. Only `eligible` and `requestable` show a
 * button, because it would fail in the other states.
 */
export type PromoteState =
  | { kind: 'passesOn' }
  | { kind: 'external' }
  | { kind: 'checking' }
  | { kind: 'nothing' }
  | { kind: 'current' }
  | { kind: 'underWay'; promotion: Promotion }
  | { kind: 'eligible' }
  | { kind: 'forbidden' }
  | { kind: 'requestable' }
  | { kind: 'refused' };

export function promoteState(options: {
  stage: BoardStage;
  /** The decision for the offered freight. */
  decision: Decision | undefined;
  /** Whether the decision is loading. */
  checking?: boolean;
}): PromoteState {
  const { stage, decision, checking } = options;
  if (stage.controlFlow) {
    return { kind: 'passesOn' };
  }
  if (stage.external) {
    return { kind: 'external' };
  }
  if (!decision) {
    return { kind: checking ? 'checking' : 'nothing' };
  }
  const underWay = [stage.promotion, ...stage.queue].find(promotion =>
    promotion?.freight.includes(decision.freight),
  );
  if (underWay) {
    return { kind: 'underWay', promotion: underWay };
  }
  if (isDeployedCleanly(stage, decision.freight)) {
    return { kind: 'current' };
  }
  if (decision.verdict !== 'Eligible') {
    const requestable =
      decision.verdict === 'Waiting' && stage.permissions.promote;
    return { kind: requestable ? 'requestable' : 'refused' };
  }
  return { kind: stage.permissions.promote ? 'eligible' : 'forbidden' };
}

/** Current freight can be promoted again after a failed run or drift. */
function isDeployedCleanly(stage: BoardStage, freight: string): boolean {
  return (
    stage.current.some(current => current.freight === freight) &&
    stage.run?.state !== 'Failed' &&
    !hasDrift(stage)
  );
}
