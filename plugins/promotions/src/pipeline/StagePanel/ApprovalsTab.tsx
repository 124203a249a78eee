import { useApi } from '@backstage/core-plugin-api';
import { useEntity } from '@backstage/plugin-catalog-react';
import {
  BoardStage,
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  replacedVersion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useLanguage } from '../../texts/useLanguage';
import { useCurrentUser } from '../../data/useCurrentUser';
import { useTexts } from '../../texts/useTexts';
import {
  approvalActions,
  GateApproval,
  gateApprovals,
  approversOf,
  CurrentUser,
  requesterOf,
} from '../../model/approvals';
import { requirementName } from '../../promotion/Decision/requirementName';
import { durationText } from '../../model/time';
import { requirementTone } from '../../model/tones';
import { ApprovalForm } from '../../promotion/Approvals';
import { FilesFold, VersionChanges } from '../../promotion/Changes';
import { Hint, LoadState, StatusBadge } from '../../ui';
import {
  ApprovalDetails,
  DecisionWarnings,
  EarlyApprovals,
  RequirementMessage,
  WhoList,
} from '../../promotion/Decision';
import { EachMember, Member } from './EachMember';
import shared from '../../ui/shared.module.css';
import styles from './StagePanel.module.css';

export interface ApprovalsTabProps {
  pipelineId: string;
  stage: BoardStage;
  members: Member[];
  freightById: ReadonlyMap<string, FreightWithStatus>;
  /** Called with the updated decision that the backend returned. */
  onDecision(decision: Decision): void;
  /** Called when the page needs a refresh. */
  onChanged(): void;
}

/** Lists the approval gates of a stage with their approvers and decisions. */
export function ApprovalsTab(props: ApprovalsTabProps) {
  const t = useTexts();
  const me = useCurrentUser();
  const { pipelineId, stage, members, freightById } = props;
  const ids = members.map(({ decision }) => decision.freight);

  const isAsked = (id: string) =>
    requesterOf(stage, id) ??
    findingsOf(stage).some(
      it => it.needs !== 'nobody' && it.freight.includes(id),
    );
  const approvalsOf = (member: Member | undefined) =>
    gateApprovals(stage, member?.decision, member?.freight);
  if (approvalsOf(members[0]).length === 0) {
    return <Hint>{t('approvals.none')}</Hint>;
  }
  if (members.length === 0) {
    return <Hint>{t('approvals.noFreight')}</Hint>;
  }
  return (
    <>
      <EachMember members={members}>
        {member => (
          <>
            <Hint>
              {t('approvals.forFreight', {
                freight: member.name,
                stage: stage.name,
              })}
            </Hint>
            {!isAsked(member.decision.freight) && (
              <p>{t('approvals.notRequested')}</p>
            )}
            <DecisionWarnings
              decisions={[member.decision]}
              nameOf={() => member.name}
            />
            {member.freight && (
              <VersionChanges
                pipelineId={pipelineId}
                stage={stage.name}
                freight={member.freight}
                replaces={replacedVersion(stage.actual, member.freight, [
                  ...freightById.values(),
                ])}
                replacesValue={stage.actual?.value}
              />
            )}
            <FilesFold
              key={[stage.name, ...ids].join()}
              pipelineId={pipelineId}
              stage={stage.name}
              freight={member.decision.freight}
              with={ids.filter(id => id !== member.decision.freight)}
            />
            <ul className={shared.plainList}>
              {approvalsOf(member).map(item => (
                <ApprovalGateItem
                  key={item.id}
                  {...props}
                  {...member}
                  gateApproval={item}
                  me={me.data}
                />
              ))}
            </ul>
          </>
        )}
      </EachMember>
      {members.length > 1 && <Hint>{t('approvals.ofMember')}</Hint>}
      <LoadState of={me} heights={[32]} />
    </>
  );
}

function ApprovalGateItem(
  props: ApprovalsTabProps &
    Member & {
      gateApproval: GateApproval;
      me: CurrentUser | undefined;
    },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const language = useLanguage();
  const owners = useOwners();
  const { pipelineId, stage, decision, gateApproval, me, name } = props;
  const { gate, requirement } = gateApproval;
  const gateName = requirementName({ ...gateApproval, kind: 'approval' });
  const people = approversOf(gateApproval, owners);
  const target = {
    stage: stage.name,
    freight: decision.freight,
    gate: gateApproval.id,
  };
  // The backend refuses decisions on freight that the stage never takes.
  const isAccepted = !decision.requirements.some(
    ({ kind, status }) => kind === 'origin' && status === 'Unmet',
  );
  const actions =
    me &&
    approvalActions({
      gateApproval,
      me,
      owners,
      permitted: stage.permissions.approve,
      requestedBy: requesterOf(stage, decision.freight),
      now: new Date(),
    });
  return (
    <li className={styles.item}>
      <div className={styles.itemHead}>
        <span className={styles.itemTitle}>{gateName}</span>
        {requirement && (
          <StatusBadge tone={requirementTone(requirement.status)}>
            {t(`requirement.${requirement.status}`)}
          </StatusBadge>
        )}
      </div>
      {requirement && (
        <p>
          <RequirementMessage requirement={requirement} />
        </p>
      )}
      {people.length > 0 ? (
        <WhoList label={t('approvals.from')} who={people} />
      ) : (
        <Hint>
          {t('approvals.from')} {t('approvals.fromAnyone')}
        </Hint>
      )}
      {gateApproval.policy && (
        <Hint>{t('requirement.policy', { policy: gateApproval.policy })}</Hint>
      )}
      {gate.preventSelfApproval && <Hint>{t('approvals.selfPrevented')}</Hint>}
      {gate.expiresAfter !== undefined && (
        <Hint>
          {t('approvals.expiresAfter', {
            duration: durationText(gate.expiresAfter, language),
          })}
        </Hint>
      )}
      {requirement?.approval && (
        <ApprovalDetails progress={requirement.approval} />
      )}
      <EarlyApprovals approvals={gateApproval.early} />
      {actions?.why && <Hint>{t(`approvals.${actions.why}`)}</Hint>}
      {actions && isAccepted && (
        <ApprovalForm
          // Resets the form when the freight or stage changes.
          key={`${stage.name} ${decision.freight}`}
          names={{ freight: name, stage: stage.name, gate: gateName }}
          {...actions}
          plan={decision.plan}
          onDecide={async (choice, comment, plan) => {
            props.onDecision(
              await api.approve(pipelineId, {
                ...target,
                decision: choice,
                comment,
                plan,
              }),
            );
            track(choice, { pipelineId, stage: stage.name });
            props.onChanged();
          }}
          onWithdraw={async () => {
            props.onDecision(await api.withdrawApproval(pipelineId, target));
            props.onChanged();
          }}
          onFailed={props.onChanged}
        />
      )}
    </li>
  );
}

function useOwners(): string[] {
  const { entity } = useEntity();
  return (entity.relations ?? [])
    .filter(({ type }) => type === 'ownedBy')
    .map(({ targetRef }) => targetRef);
}
