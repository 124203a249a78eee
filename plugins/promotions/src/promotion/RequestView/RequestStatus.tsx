import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { releaseOf } from '../../model/release';
import { Hint, Sentence, StatusBadge } from '../../ui';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { ReleaseBadge, RequestBadge, Requester } from '../Requests';
import { RequestPartProps } from './props';
import shared from '../../ui/shared.module.css';

/** The state of a request, its requester and their reason. */
export function RequestStatus(props: RequestPartProps) {
  const t = useTexts();
  const { promotion, isAutomatic, hasStarted, decision } = props;
  const isPending = promotion?.phase === 'Pending';
  // Omit the outcome if the list of requirements already says what the request
  // waits for, or who has rejected it.
  const isExplained =
    isPending &&
    decision.verdict !== 'Eligible' &&
    (isLiveRequest(promotion) || promotion.request?.state === 'rejected');
  return (
    <div className={shared.tightStack}>
      <div role="status" className={shared.row}>
        <Badge {...props} />
        {promotion && !isExplained && <Outcome promotion={promotion} />}
      </div>
      {promotion && (
        <p>
          <Requester promotion={promotion} />
        </p>
      )}
      {!isPending && !hasStarted && props.stepApprovals.length === 0 && (
        <Hint>
          {t(isAutomatic ? 'inbox.byPolicy' : 'approvals.notRequested')}
        </Hint>
      )}
    </div>
  );
}

function Outcome({ promotion }: { promotion: Promotion }) {
  const { message } = releaseOf(promotion).outcome;
  return message ? (
    <span>
      <Sentence text={message} />
    </span>
  ) : null;
}

function Badge(props: RequestPartProps) {
  const label = useFindingLabel();
  const { promotion, decision } = props;
  if (props.isAutomatic || props.stepApprovals.length > 0) {
    return (
      <StatusBadge tone="waiting">
        {label({ kind: 'needsApproval' })}
      </StatusBadge>
    );
  }
  if (promotion && promotion.phase !== 'Pending') {
    return (
      <ReleaseBadge
        promotion={promotion}
        isRollback={isRollbackPromotion(promotion)}
      />
    );
  }
  // An eligible request waits for its turn.
  const isQueued = promotion && decision.verdict === 'Eligible';
  return (
    <RequestBadge
      promotion={promotion}
      verdict={isQueued ? 'Waiting' : decision.verdict}
    />
  );
}
