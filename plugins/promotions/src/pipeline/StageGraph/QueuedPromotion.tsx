import { Link } from '@backstage/ui';
import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  needsOverride,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { queuedVerdict, waitingOf } from '../board/waiting';
import { Actor } from '../../ui';
import { MembersNotToShip } from './DoNotShip';
import { Message } from './Message';
import { CardPartProps } from './props';
import { RequirementChecklist } from './RequirementChecklist';
import { OverrideAdvice } from './CardActions';
import { Verdict } from '../../promotion/Decision/Verdict';
import { VersionHeading } from './VersionHeading';
import { WhyNot } from './WhyNot';
import styles from './StageCard.module.css';

/** Shows the first requested promotion and the requirements it waits for. */
export function QueuedPromotion(
  props: CardPartProps & {
    promotion: Promotion;
    /** The current decision for the promotion's freight, once it is loaded. */
    decision: Decision | undefined;
  },
) {
  const t = useTexts();
  const { stage, promotion, decision, isCompact } = props;
  const href = useRunHref()(promotion.id);
  const freight = promotion.freight.map(props.nameOf).join(', ');
  const isRollback = isRollbackPromotion(promotion);
  const more = stage.queue.length - 1;
  const current = { suggestion: decision, obsolete: stage.obsolete };
  // Otherwise it waits for its turn, or approvals can no longer start it.
  const blocking =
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
        <Verdict verdict={queuedVerdict(current, promotion)} />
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
      {isRollback && blocking && needsOverride(blocking) && (
        <p className={styles.secondary}>
          <OverrideAdvice {...props} decision={blocking} />
        </p>
      )}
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
