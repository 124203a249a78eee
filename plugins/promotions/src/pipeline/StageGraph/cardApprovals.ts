import {
  BoardStage,
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/pages';
import {
  approvalActions,
  CurrentUser,
  gateApprovalOf,
  requesterOf,
} from '../../model/approvals';

/** Whether the card of the stage may have to show a Review button. */
export function mayApproveIn({ permissions, gates, asks }: BoardStage) {
  return (
    permissions.approve &&
    (asks !== undefined || gates.some(({ gate }) => gate.kind === 'approval'))
  );
}

/** Whether a requested promotion or a step waits for the user's approval. */
export function awaitsApprovalBy(stage: BoardStage, me: CurrentUser): boolean {
  const { suggestion, asks: stepApprovals = [] } = stage;
  const requested =
    suggestion && requesterOf(stage, suggestion.freight) ? [suggestion] : [];
  return [...stepApprovals, ...requested].some(decision =>
    awaitsApproval(stage, decision, me),
  );
}

/** Whether a requirement of the decision waits for the user's approval. */
export function awaitsApproval(
  stage: BoardStage,
  decision: Decision,
  me: CurrentUser,
): boolean {
  return decision.requirements.some(
    ({ id }) => approvableMembers({ stage, decision, id, me }).length > 0,
  );
}

/** Whether the user can override, confirm or withdraw a request that needs it. */
export function awaitsDecision(
  { permissions }: BoardStage,
  promotion: Promotion,
) {
  return isLiveRequest(promotion)
    ? promotion.request?.state === 'needsOverride' && permissions.override
    : permissions.promote || permissions.abort;
}

/** Returns the members of a decision that wait for the user's approval. */
export function approvableMembers(options: {
  stage: BoardStage;
  decision: Decision;
  id: string;
  me: CurrentUser;
}): Decision[] {
  const { stage, decision, id, me } = options;
  return memberDecisions(decision).filter(member => {
    const requirement = member.requirements.find(each => each.id === id);
    const gateApproval =
      requirement?.status === 'Waiting' && gateApprovalOf(stage, requirement);
    return (
      gateApproval &&
      approvalActions({
        gateApproval,
        me,
        // No need to load the owners: an evaluated requirement already lists
        // them in `who`.
        owners: [],
        permissions: stage.permissions,
        requestedBy: requesterOf(stage, member.freight, id),
        now: new Date(),
      }).approve
    );
  });
}
