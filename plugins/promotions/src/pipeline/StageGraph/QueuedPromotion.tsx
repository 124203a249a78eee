import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useOpenRequest } from '../../navigation/useOpenRequest';
import { useTexts } from '../../texts/useTexts';
import { queuedVerdict } from '../board/waiting';
import { Actor } from '../../ui';
import { awaitsDecision } from './cardApprovals';
import { MembersNotToShip } from './DoNotShip';
import { Message } from './Message';
import { CardPartProps } from './props';
import { RequirementChecklist } from './RequirementChecklist';
import { Contacts } from './Contacts';
import {
  RequestBadge,
  ReviewButton,
  useRequestMessage,
} from '../../promotion/Requests';
import { VersionHeading } from './VersionHeading';
import styles from './StageCard.module.css';

/** Shows a request, and the requirements that it waits for. */
export function QueuedPromotion(
  props: CardPartProps & {
    promotion: Promotion;
    /** The current decision for the promotion's freight, once it is loaded. */
    decision?: Decision;
  },
) {
  const t = useTexts();
  const { stage, promotion, decision, isCompact } = props;
  const openRequest = useOpenRequest();
  const open = () => openRequest(stage.name, promotion.freight);
  const names = {
    freight: promotion.freight.map(props.nameOf).join(', '),
    stage: stage.name,
  };
  const isRollback = isRollbackPromotion(promotion);
  const isLive = isLiveRequest(promotion);
  const more = isLive ? stage.queue.filter(isLiveRequest).length - 1 : 0;
  const message = useRequestMessage()(promotion, decision);
  const needsOverride = promotion.request?.state === 'needsOverride';
  const awaitsUser = awaitsDecision(stage, promotion);
  // List the requirements only if they are what delays the request. An eligible
  // request only waits in the queue, and approvals can no longer start one that
  // is not live.
  const blocking =
    isLive &&
    decision?.verdict !== 'Eligible' &&
    promotion.freight.some(id => id === decision?.freight) &&
    decision;
  return (
    <div className={styles.part}>
      <VersionHeading
        {...props}
        label={t(isRollback ? 'stageCard.rollbackTo' : 'stageCard.next')}
        ids={promotion.freight}
      >
        <RequestBadge
          promotion={promotion}
          verdict={queuedVerdict({ suggestion: decision }, promotion)}
        />
      </VersionHeading>
      {decision && <MembersNotToShip {...props} decision={decision} />}
      {blocking ? (
        <RequirementChecklist
          {...props}
          decision={blocking}
          // Omit the checklist's Review button if the request has its own.
          me={awaitsUser ? undefined : props.me}
          isBrief={isRollback}
        />
      ) : (
        message && <Message text={message} />
      )}
      {needsOverride && !stage.permissions.override && (
        <p className={styles.secondary}>
          {t('action.overrideRequested')}
          <Contacts who={stage.contacts?.override} plain={isCompact} />
        </p>
      )}
      <div className={styles.inline}>
        {awaitsUser && (
          <ReviewButton
            {...names}
            variant={isLive ? 'primary' : 'secondary'}
            onPress={open}
          />
        )}
        <span className={styles.secondary}>
          {t('stageCard.requestedBy')}{' '}
          <Actor actor={promotion.requestedBy} plain={isCompact} />
          {more > 0 && `, ${t('stageCard.moreQueued', { count: more })}`}
        </span>
        {!awaitsUser && (
          <button
            type="button"
            className={styles.textButton}
            aria-label={t('request.detailsOf', names)}
            onClick={open}
          >
            {t('request.details')}
          </button>
        )}
      </div>
    </div>
  );
}
