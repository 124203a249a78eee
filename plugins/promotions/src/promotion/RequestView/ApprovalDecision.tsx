import { useApi } from '@backstage/core-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import { isStepApprovalId } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useCurrentUser } from '../../data/useCurrentUser';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import {
  approvalActions,
  gateApprovalOf,
  requesterOf,
} from '../../model/approvals';
import { Hint, LoadState } from '../../ui';
import { EarlyApprovals, Member } from '../Decision';
import { requirementName } from '../Decision/requirementName';
import { ApprovalForm } from './ApprovalForm';
import { RequestPartProps } from './props';

/** The user's choices on one approval, or the reason why there are none. */
export function ApprovalDecision(
  props: RequestPartProps & { member: Member; requirement: Requirement },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { pipelineId, stage, member, requirement, onChanged } = props;
  const { id: gate, status } = requirement;
  const { freight, plan, requirements } = member.decision;
  const me = useCurrentUser();
  const gateApproval = gateApprovalOf(stage, requirement, member.freight);
  const owners = useOwners(
    props.board.pipeline.entityRef,
    // Load the owners only if needed: an evaluated requirement already lists
    // them in `who`.
    !requirement.who && Boolean(gateApproval?.gate.from.includes('owner')),
  );
  // The backend refuses decisions on freight that the stage never takes.
  const isRefused = requirements.some(
    it => it.kind === 'origin' && it.status === 'Unmet',
  );
  if (!gateApproval || isRefused) {
    return null;
  }
  if (!me.data) {
    return <LoadState of={me} heights={[32]} />;
  }
  const own = approvalActions({
    gateApproval,
    me: me.data,
    owners,
    permissions: stage.permissions,
    requestedBy: requesterOf(stage, freight, gate),
    now: new Date(),
  });
  // If the user's inbox lists this approval, allow it despite the check above.
  // The backend also resolves memberships in groups that the user may not read
  // in the catalog.
  const isAsked = props.inbox.some(
    it => it.freight.id === freight && it.gates.includes(gate),
  );
  const { why, ...actions } =
    isAsked && own.why
      ? { ...own, approve: true, reject: true, why: undefined }
      : own;
  const target = { stage: stage.name, freight, gate };
  const set = isStepApprovalId(gate) &&
    props.promotion && {
      with: props.promotion.freight.filter(id => id !== freight),
    };
  const decisions =
    props.stepApprovals.length > 0
      ? props.stepApprovals
      : props.members.map(it => it.decision);
  const approvals = decisions
    .flatMap(it => it.requirements)
    .filter(it => it.kind === 'approval');
  return (
    <>
      <EarlyApprovals approvals={gateApproval.early} />
      {why && status !== 'Met' && <Hint>{t(`approvals.${why}`)}</Hint>}
      <ApprovalForm
        {...actions}
        names={{
          freight: member.name,
          stage: stage.name,
          gate: requirementName(requirement),
        }}
        isOneOfMany={approvals.length > 1}
        plan={plan}
        onDecide={async choice => {
          await api.approve(pipelineId, { ...target, ...set, ...choice });
          track(choice.decision, { pipelineId, stage: stage.name });
        }}
        onWithdraw={() => api.withdrawApproval(pipelineId, target)}
        onSettled={onChanged}
      />
    </>
  );
}

function useOwners(entityRef: string, enabled: boolean): string[] {
  const catalog = useApi(catalogApiRef);
  const { data } = usePolling({
    key: entityRef,
    enabled,
    load: () => catalog.getEntityByRef(entityRef),
  });
  return (data?.relations ?? [])
    .filter(({ type }) => type === 'ownedBy')
    .map(({ targetRef }) => targetRef);
}
