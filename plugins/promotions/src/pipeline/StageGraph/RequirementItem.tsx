import { VisuallyHidden } from '@backstage/ui';
import BlockIcon from '@material-ui/icons/Block';
import CheckIcon from '@material-ui/icons/Check';
import LockOpenIcon from '@material-ui/icons/LockOpen';
import RadioButtonUncheckedIcon from '@material-ui/icons/RadioButtonUnchecked';
import ScheduleIcon from '@material-ui/icons/Schedule';
import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useOpenRequest } from '../../navigation/useOpenRequest';
import {
  RequirementMessage,
  useRequirementMessage,
} from '../../promotion/Decision/RequirementMessage';
import { requirementName } from '../../promotion/Decision/requirementName';
import { ReviewButton } from '../../promotion/Requests';
import { useTexts } from '../../texts/useTexts';
import { approvableMembers } from './cardApprovals';
import { causesOf } from './rootCauses';
import { Actors, StatusBadge } from '../../ui';
import { RootCauses } from '../RootCauses';
import { Message } from './Message';
import { CardPartProps } from './props';
import { RequirementProgress, RequirementTitle } from './RequirementLabels';
import cardStyles from './StageCard.module.css';
import styles from './RequirementChecklist.module.css';

export const REQUIREMENT_ICONS = {
  Met: CheckIcon,
  Waiting: ScheduleIcon,
  Unmet: BlockIcon,
  Overridden: LockOpenIcon,
  NotEvaluated: RadioButtonUncheckedIcon,
};

/** Kinds whose title and remaining time say all that their message does. */
const TIMED: Requirement['kind'][] = ['soak', 'wait', 'window'];

interface RequirementItemProps extends CardPartProps {
  decision: Decision;
  requirement: Requirement;
  /** Leaves the message of a freeze to the tooltip. */
  isBrief?: boolean;
}

/** One requirement, with its cause and its action if it is not met. */
export function RequirementItem(props: RequirementItemProps) {
  const t = useTexts();
  const openRequest = useOpenRequest();
  const messageOf = useRequirementMessage();
  const { stage, decision, requirement, me } = props;
  const { id, kind } = requirement;
  const approvable =
    me && kind === 'approval'
      ? approvableMembers({ stage, decision, id, me }).map(it => it.freight)
      : [];
  const Icon = REQUIREMENT_ICONS[requirement.status];
  // An approval step can have instructions for its approvers.
  const stepMessage = requirement.approval && requirement.details?.message;
  return (
    <li className={styles.item} data-status={requirement.status}>
      <Icon aria-hidden fontSize="inherit" className={styles.icon} />
      <div className={styles.line}>
        <span className={styles.title} title={messageOf(requirement)}>
          <VisuallyHidden>
            {t(`requirement.${requirement.status}`)}:{' '}
          </VisuallyHidden>
          <RequirementTitle {...props} />
        </span>
        <span className={styles.progress}>
          <RequirementProgress {...props} />
        </span>
        {approvable.length > 0 && (
          <ReviewButton
            className={styles.approve}
            variant={props.isReviewSecondary ? 'secondary' : 'primary'}
            freight={approvable.map(props.nameOf).join(', ')}
            stage={stage.name}
            gate={requirementName(requirement)}
            onPress={() => openRequest(stage.name, approvable)}
          />
        )}
      </div>
      {isOpen(requirement) && !(props.isBrief && kind === 'freeze') && (
        <div className={styles.reason}>
          {typeof stepMessage === 'string' && <Message text={stepMessage} />}
          {requirement.runningPlanChanges && (
            <StatusBadge tone="warning" plain>
              {t('approvals.runningChanges')}
            </StatusBadge>
          )}
          <Reason {...props} />
        </div>
      )}
    </li>
  );
}

function Reason(props: RequirementItemProps) {
  const t = useTexts();
  const { board, live, decision, requirement } = props;
  const { kind, status, approval, who = [] } = requirement;
  const causes = causesOf(
    board.stages,
    live.freightById,
    decision,
    requirement,
  );
  if (causes.length > 0) {
    return (
      <RootCauses pipelineId={board.pipeline.id} causes={causes} limit={2} />
    );
  }
  if (status === 'Waiting' && TIMED.includes(kind)) {
    return null;
  }
  // Show only the approvers, unless some approvals are ignored or some
  // approvers are unknown. Only the full message explains those cases.
  const isPlain =
    approval?.ignored.length === 0 && approval.unknown.length === 0;
  return status === 'Waiting' && isPlain && who.length > 0 ? (
    <p className={cardStyles.secondary}>
      {t('checklist.approvers')} <Actors actors={who} plain={props.isCompact} />
    </p>
  ) : (
    <p className={cardStyles.message}>
      <RequirementMessage requirement={requirement} />
    </p>
  );
}
