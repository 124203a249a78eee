import { Alert, Link } from '@backstage/ui';
import {
  PromotionDetails,
  RollbackEvidence,
} from '@promotions/backstage-plugin-promotions-common';
import { RolledBackFreight } from './useRolledBackFreight';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { ExactTime, Sentence, useVersion } from '../../ui';
import styles from './PromotionPage.module.css';

/** An automatic rollback, and the evidence that the policy acted on. */
export function RollbackNotice(props: {
  promotion: PromotionDetails;
  from: RolledBackFreight[];
}) {
  const t = useTexts();
  const version = useVersion();
  const { promotion, from } = props;
  const { rollback, rollbackOf, replaces, freightDetails, stage } = promotion;
  if (rollbackOf === undefined && !rollback?.evidence) {
    return null;
  }
  const isRestore = freightDetails.every(({ id }) =>
    replaces.some(current => current.id === id),
  );
  const failed = from.map(({ freight }) => freight);
  return (
    <Alert
      status="warning"
      icon
      title={t(isRestore ? 'rolledBack.restoredBy' : 'rolledBack.by', {
        stage,
        from: from
          .map(({ id, freight }) => version(freight, id, freightDetails))
          .join(', '),
        freight: freightDetails
          .map(item => version(item, item.id, failed))
          .join(', '),
      })}
      description={
        rollback?.evidence ? (
          <Evidence evidence={rollback.evidence} />
        ) : (
          promotion.reason
        )
      }
    />
  );
}

function Evidence({ evidence }: { evidence: RollbackEvidence }) {
  const t = useTexts();
  const runHref = useRunHref();
  const { cause, since, message, condition, promotionId } = evidence;
  const href = promotionId && runHref(promotionId);
  return (
    <div className={styles.failure}>
      <p>
        <Sentence text={message} />
      </p>
      <ul className={styles.parts} aria-label={t('rolledBack.evidence')}>
        <li>
          {t(`rolledBack.cause.${cause}`)} <ExactTime at={since} />
        </li>
        {condition && (
          <li>
            {condition.target
              ? t('graph.conditionIn', {
                  type: condition.type,
                  status: condition.status,
                  target: condition.target,
                })
              : t('graph.conditionOf', {
                  type: condition.type,
                  status: condition.status,
                })}
            {(condition.message || condition.reason) &&
              ` (${condition.message || condition.reason})`}
            {', '}
            {t('rolledBack.observedOn')} <ExactTime at={condition.observedAt} />
          </li>
        )}
        {href && (
          <li>
            <Link href={href} variant="body-small">
              {t('rolledBack.openFailed')}
            </Link>
          </li>
        )}
      </ul>
    </div>
  );
}
