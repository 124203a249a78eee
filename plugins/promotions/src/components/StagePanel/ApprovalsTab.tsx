import { useApi } from '@backstage/core-plugin-api';
import { useEntity } from '@backstage/plugin-catalog-react';
import {
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useLanguage } from '../../hooks/useLanguage';
import { useMe } from '../../hooks/useMe';
import { useTexts } from '../../hooks/useTexts';
import {
  approvalActions,
  AskedApproval,
  askedApprovals,
  askedPeople,
  Me,
  requesterOf,
} from '../../lib/approvals';
import { requirementName } from '../../lib/requirementName';
import { durationText } from '../../lib/time';
import { requirementTone } from '../../lib/tones';
import { ApprovalForm } from '../Approvals';
import { Hint, Loading, Problem, Sentence, StatusBadge } from '../common';
import {
  ApprovalDetails,
  DecisionWarnings,
  EarlyVoices,
  WhoList,
} from '../Decision';
import { EachMember, Member } from './EachMember';
import styles from './StagePanel.module.css';

export interface ApprovalsTabProps {
  pipelineId: string;
  stage: BoardStage;
  members: Member[];
  /** Called with the updated decision that the backend returned. */
  onDecision(decision: Decision): void;
  /** Called when the page needs a refresh. */
  onChanged(): void;
}

/** Lists the approval gates of a stage with their approvers and decisions. */
export function ApprovalsTab(props: ApprovalsTabProps) {
  const t = useTexts();
  const me = useMe();
  const { stage, members } = props;
  const askedOf = (member: Member | undefined) =>
    askedApprovals(stage, member?.decision, member?.freight);
  if (askedOf(members[0]).length === 0) {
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
            <DecisionWarnings
              decisions={[member.decision]}
              nameOf={() => member.name}
            />
            <ul className={styles.list}>
              {askedOf(member).map(item => (
                <AskedGate
                  key={item.id}
                  {...props}
                  {...member}
                  asked={item}
                  me={me.data}
                />
              ))}
            </ul>
          </>
        )}
      </EachMember>
      {members.length > 1 && <Hint>{t('approvals.ofMember')}</Hint>}
      {me.loading && <Loading heights={[32]} />}
      {!me.data && me.error && (
        <Problem error={me.error} onRetry={me.refresh} />
      )}
    </>
  );
}

function AskedGate(
  props: ApprovalsTabProps &
    Member & {
      asked: AskedApproval;
      me: Me | undefined;
    },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const language = useLanguage();
  const owners = useOwners();
  const { pipelineId, stage, decision, asked, me, name } = props;
  const { gate, requirement } = asked;
  const gateName = requirementName({ ...asked, kind: 'approval' });
  const people = askedPeople(asked, owners);
  const about = {
    stage: stage.name,
    freight: decision.freight,
    gate: asked.id,
  };
  const actions =
    me &&
    approvalActions({
      asked,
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
          <Sentence text={requirement.message} />
        </p>
      )}
      {people.length > 0 ? (
        <WhoList label={t('approvals.from')} who={people} />
      ) : (
        <Hint>
          {t('approvals.from')} {t('approvals.fromAnyone')}
        </Hint>
      )}
      {asked.policy && (
        <Hint>{t('requirement.policy', { policy: asked.policy })}</Hint>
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
      <EarlyVoices approvals={asked.early} />
      {actions?.why && <Hint>{t(`approvals.${actions.why}`)}</Hint>}
      {actions && (
        <ApprovalForm
          // Resets the form when the freight or stage changes.
          key={`${stage.name} ${decision.freight}`}
          names={{ freight: name, stage: stage.name, gate: gateName }}
          {...actions}
          plan={decision.plan}
          onDecide={async (choice, comment, plan) => {
            props.onDecision(
              await api.approve(pipelineId, {
                ...about,
                decision: choice,
                comment,
                plan,
              }),
            );
            props.onChanged();
          }}
          onWithdraw={async () => {
            props.onDecision(await api.withdrawApproval(pipelineId, about));
            props.onChanged();
          }}
          onFailed={props.onChanged}
        />
      )}
    </li>
  );
}

/** Returns the owners of the current entity. */
function useOwners(): string[] {
  const { entity } = useEntity();
  return (entity.relations ?? [])
    .filter(({ type }) => type === 'ownedBy')
    .map(({ targetRef }) => targetRef);
}
