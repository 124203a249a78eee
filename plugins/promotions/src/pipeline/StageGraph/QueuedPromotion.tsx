import { Link } from '@backstage/ui';
import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { queuedVerdict, waitingOf } from '../board/waiting';
import { Actor } from '../../ui';
import { MembersNotToShip } from './DoNotShip';
import { Message } from './Message';
import { CardPartProps } from './props';
import { RequirementChecklist } from './RequirementChecklist';
import { Contacts } from './Contacts';
import { RequestButtons } from './RequestButtons';
import { RequestBadge } from '../../promotion/Requests';
import { VersionHeading } from './VersionHeading';
import { WhyNot } from './WhyNot';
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
  const href = useRunHref()(promotion.id);
  const freight = promotion.freight.map(props.nameOf).join(', ');
  const isRollback = isRollbackPromotion(promotion);
  const isLive = isLiveRequest(promotion);
  const more = isLive ? stage.queue.filter(isLiveRequest).length - 1 : 0;
  const current = { suggestion: decision, obsolete: stage.obsolete };
  // Otherwise it waits for its turn, or approvals can no longer start it.
  const blocking =
    isLive &&
    decision?.verdict !== 'Eligible' &&
    waitingOf(current, promotion) &&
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
          verdict={queuedVerdict(current, promotion)}
        />
      </VersionHeading>
      {decision && <MembersNotToShip {...props} decision={decision} />}
      {blocking ? (
        <RequirementChecklist
          {...props}
          decision={blocking}
          isBrief={isRollback}
        />
      ) : (
        promotion.message && <Message text={promotion.message} />
      )}
      {promotion.request?.state === 'needsOverride' &&
        !stage.permissions.override && (
          <p className={styles.secondary}>
            {t('action.overrideRequested')}
            <Contacts who={stage.contacts?.override} plain={isCompact} />
          </p>
        )}
      <RequestButtons {...props} />
      <div className={styles.inline}>
        <span className={styles.secondary}>
          {t('stageCard.requestedBy')}{' '}
          <Actor actor={promotion.requestedBy} plain={isCompact} />
          {more > 0 && `, ${t('stageCard.moreQueued', { count: more })}`}
        </span>
        {href && (
          <Link
            href={href}
            variant="body-small"
            className={styles.link}
            aria-label={t('stageCard.viewRequestOf', {
              freight,
              stage: stage.name,
            })}
          >
            {t('stageCard.viewRequest')}
          </Link>
        )}
        {blocking && <WhyNot {...props} freight={freight} />}
      </div>
    </div>
  );
}
