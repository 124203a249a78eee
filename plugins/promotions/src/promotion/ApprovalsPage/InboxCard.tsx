import { useId } from 'react';
import { parseEntityRef } from '@backstage/catalog-model';
import { Link, Text } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  isOpen,
  isRollbackPromotion,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useInboxItem } from './useInboxItem';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useTexts } from '../../texts/useTexts';
import { ownDecision } from '../../model/approvals';
import { requirementName } from '../Decision/requirementName';
import { ApprovalForm } from '../Approvals';
import {
  Actor,
  Fold,
  Hint,
  RelativeTime,
  RuleCard,
  Sentence,
  useVersion,
} from '../../ui';
import {
  ApprovalDetails,
  DecisionTimes,
  DecisionWarnings,
  RequirementList,
  RunningPlan,
} from '../Decision';
import { RequestBadge } from '../Requests';
import { Decided } from './DecidedLine';
import { InboxChanges } from './InboxChanges';
import { OverrideForm } from './OverrideForm';
import styles from './ApprovalsPage.module.css';

export interface InboxCardProps {
  item: InboxItem;
  /** Entity ref of the signed-in user. Undefined while loading. */
  me: string | undefined;
  onDecided(decided: Decided): void;
  /** Called when the list needs a refresh. */
  onChanged(): void;
}

/** A pending approval with its changes, status and actions. */
export function InboxCard(props: InboxCardProps) {
  const t = useTexts();
  const id = useId();
  const hrefOf = usePipelineHref();
  const version = useVersion();
  const { item } = props;
  const { pipeline, stage, freight, promotion, decision } = item;
  const names = useInboxItem(item);
  const title = pipeline.title ?? pipeline.name;
  // Most entities have a single pipeline with the same name as the entity.
  const hasEntityName =
    parseEntityRef(pipeline.entityRef).name === pipeline.name;
  const members = [freight, ...(item.with ?? []).map(other => other.freight)];
  return (
    <RuleCard aria-labelledby={id}>
      <div className={styles.head}>
        <Text as="h3" id={id} variant="body-large" weight="bold">
          {isRollbackPromotion(promotion)
            ? t('inbox.rollbackHeading', {
                component: names.component,
                freight: names.version,
                stage,
              })
            : t('inbox.heading', { freight: names.subject, stage })}
        </Text>
        <RequestBadge promotion={promotion} verdict={decision.verdict} />
      </div>
      <p className={styles.facts}>
        {!hasEntityName && <span>{title}</span>}
        <Link
          href={hrefOf(pipeline, { freight: freight.id, stage })}
          variant="body-small"
          aria-label={t('inbox.showOf', {
            freight: names.version,
            stage,
            pipeline: title,
          })}
        >
          {t('inbox.show')}
        </Link>
      </p>
      {promotion ? (
        <Hint>
          {t('inbox.requestedBy')} <Actor actor={promotion.requestedBy} />,{' '}
          <RelativeTime at={promotion.createdAt} />
          {promotion.reason && `: ${promotion.reason}`}
        </Hint>
      ) : (
        <Hint>{t('inbox.byPolicy')}</Hint>
      )}
      {promotion && !isLiveRequest(promotion) && (
        <Hint>{promotion.message}</Hint>
      )}
      <DecisionWarnings
        decisions={memberDecisions(decision)}
        nameOf={member =>
          version(
            members.find(it => it.id === member),
            member,
          )
        }
      />
      <InboxChanges item={item} />
      {item.gates.map(gate => (
        <InboxGate key={gate} {...props} gate={gate} />
      ))}
      {promotion && item.overridable && (
        <OverrideForm
          item={item}
          promotion={promotion}
          gates={item.overridable}
          onSettled={choice => {
            if (choice) {
              props.onDecided({ item, gate: '', choice, decision });
            }
            props.onChanged();
          }}
        />
      )}
      <OtherUnmetRequirements item={item} />
      <DecisionTimes decision={decision} />
      <Fold title={t('inbox.decision')}>
        <RequirementList decision={decision} />
      </Fold>
    </RuleCard>
  );
}

/** Lists the unmet requirements other than those that the user decides. */
function OtherUnmetRequirements(props: { item: InboxItem }) {
  const t = useTexts();
  const { gates, overridable = [], decision } = props.item;
  const open = decision.requirements.filter(
    ({ id, status }) =>
      ![...gates, ...overridable].includes(id) && isOpen({ status }),
  );
  return open.length === 0 ? null : (
    <div>
      <Hint>{t('inbox.alsoMissing')}</Hint>
      <ul className={styles.missing}>
        {open.map(({ id, message }) => (
          <li key={id}>
            <Sentence text={message} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** A gate that the user can approve, with what changed since earlier approvals. */
function InboxGate(props: InboxCardProps & { gate: string }) {
  const api = useApi(promotionsApiRef);
  const { item, gate, me } = props;
  const { pipeline, stage, freight, decision } = item;
  const { version, decide } = useInboxItem(item);
  const target = { stage, freight: freight.id, gate };
  const requirement = decision.requirements.find(({ id }) => id === gate);
  const name = requirement ? requirementName(requirement) : gate;
  const mine = me ? ownDecision(requirement?.approval, me) : undefined;
  return (
    <div className={styles.gate}>
      <Text as="h4" variant="body-medium" weight="bold">
        {name}
      </Text>
      {requirement?.approval && (
        <ApprovalDetails progress={requirement.approval} />
      )}
      {requirement && <RunningPlan requirement={requirement} />}
      <ApprovalForm
        plan={decision.plan}
        names={{ freight: version, stage, gate: name }}
        approve={!mine || !requirement?.approval?.approvals.includes(mine)}
        reject={mine?.decision !== 'reject'}
        mine={mine}
        onDecide={async (choice, comment, plan) => {
          const response = await decide({
            gate,
            decision: choice,
            comment,
            plan,
          });
          props.onDecided({ item, gate, choice, decision: response });
          props.onChanged();
        }}
        onWithdraw={async () => {
          await api.withdrawApproval(pipeline.id, target);
          props.onChanged();
        }}
        onFailed={props.onChanged}
      />
    </div>
  );
}
