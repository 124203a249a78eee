import { ReactNode } from 'react';
import { Link } from '@backstage/ui';
import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { isListed } from './checklist';
import { requirementTone } from '../../model/tones';
import { ToneIcon } from '../../ui';
import { ApprovalDetails } from './ApprovalDetails';
import { OverrideDetails } from './OverrideDetails';
import { PlanChanges, RunningPlan } from './PlanChanges';
import { RequirementMessage } from './RequirementMessage';
import { RequirementTimes } from './RequirementTimes';
import { WhoList } from './WhoList';
import { requirementTitle } from './requirementName';
import styles from './Decision.module.css';

export interface RequirementListProps {
  decision: Decision;
  /** Whether this is a recorded decision, which is not re-evaluated. */
  historical?: boolean;
  actions?(requirement: Requirement): ReactNode;
}

/** Lists the requirements of a decision, met or not, in evaluation order. */
export function RequirementList(props: RequirementListProps) {
  return (
    <ol className={styles.list}>
      {props.decision.requirements.filter(isListed).map(requirement => (
        <RequirementRow
          key={requirement.id}
          requirement={requirement}
          historical={props.historical ?? false}
        >
          {props.actions?.(requirement)}
        </RequirementRow>
      ))}
    </ol>
  );
}

function RequirementRow(props: {
  requirement: Requirement;
  historical: boolean;
  children: ReactNode;
}) {
  const t = useTexts();
  const { requirement, historical } = props;
  const { status, url, policy, override, approval } = requirement;
  // After a rejection, list only the users who rejected, because no other
  // approver can outvote them.
  const who = approval?.rejections.length
    ? approval.rejections.map(({ by }) => by)
    : requirement.who;
  // Omit `who` for a check. It holds only the check's type, such as "http",
  // which the message already names.
  const isResolvable = isOpen(requirement) && requirement.kind !== 'check';
  const title = requirementTitle(t, requirement);
  const instructions = approval && requirement.details?.message;
  return (
    <li className={styles.row} data-status={status}>
      <ToneIcon tone={requirementTone(status)} />
      <div className={styles.rowBody}>
        <div className={styles.rowHead}>
          <span className={styles.title}>{title}</span>
          <span className={styles.statusWord}>
            {t(`requirement.${status}`)}
          </span>
        </div>
        {typeof instructions === 'string' && (
          <p className={styles.message}>{instructions}</p>
        )}
        {!override && !(approval && status === 'Met') && (
          <p className={styles.message}>
            <RequirementMessage requirement={requirement} />
          </p>
        )}
        <RequirementTimes requirement={requirement} historical={historical} />
        {policy && (
          <p className={styles.meta}>{t('requirement.policy', { policy })}</p>
        )}
        {isResolvable && !historical && who && who.length > 0 && (
          <WhoList label={t('requirement.who')} who={who} />
        )}
        {approval && <ApprovalDetails progress={approval} />}
        {override && (
          <OverrideDetails override={override} historical={historical} />
        )}
        {requirement.staleOverrides?.map(({ id, changes }) => (
          <PlanChanges
            key={id}
            title={t('approvals.overrideChanges')}
            changes={changes}
          />
        ))}
        <RunningPlan requirement={requirement} />
        {url && (
          <Link
            href={url}
            variant="body-small"
            target="_blank"
            aria-label={t('requirement.moreOf', { name: title })}
          >
            {t('requirement.more')}
          </Link>
        )}
        {props.children}
      </div>
    </li>
  );
}
