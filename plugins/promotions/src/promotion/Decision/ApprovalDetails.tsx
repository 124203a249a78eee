import {
  Approval,
  ApprovalProgress,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Actor, RelativeTime, StatusBadge } from '../../ui';
import { PlanChanges } from './PlanChanges';
import { WhoList } from './WhoList';
import styles from './Decision.module.css';

/** Shows the progress of an approval gate and each approver's decision. */
export function ApprovalDetails(props: { progress: ApprovalProgress }) {
  const t = useTexts();
  const { count, approvals, rejections, ignored, unknown } = props.progress;
  const isEmpty = approvals.length + rejections.length + ignored.length === 0;
  // Approvers of the same plan share one list of changes.
  const changesByPlan = new Map(
    ignored.flatMap(({ plan, changes }) =>
      changes ? [[plan, changes] as const] : [],
    ),
  );
  return (
    <div className={styles.box}>
      <p className={styles.message}>
        <strong>
          {t('approvals.progress', {
            given: String(approvals.length),
            needed: String(count),
          })}
        </strong>
      </p>
      {!isEmpty && (
        <ul className={styles.people} aria-label={t('approvals.decisions')}>
          {[...rejections, ...approvals].map(approval => (
            <ApprovalItem key={approval.by} approval={approval} />
          ))}
          {ignored.map(approval => (
            <ApprovalItem
              key={approval.by}
              approval={approval}
              why={approval.why}
            />
          ))}
        </ul>
      )}
      {[...changesByPlan].map(([plan, changes]) => (
        <PlanChanges
          key={plan}
          title={t('approvals.planChanges')}
          changes={changes}
        />
      ))}
      {unknown.length > 0 && (
        <WhoList label={t('approvals.unknown')} who={unknown} />
      )}
    </div>
  );
}

/** Lists approvals that were given before the gate was evaluated. */
export function EarlyApprovals(props: { approvals: Approval[] }) {
  const t = useTexts();
  const { approvals } = props;
  return approvals.length > 0 ? (
    <div className={styles.box}>
      <ul className={styles.people} aria-label={t('approvals.decisions')}>
        {approvals.map(approval => (
          <ApprovalItem
            key={approval.by}
            approval={approval}
            why={approval.stale ? t('approvals.stale') : undefined}
          />
        ))}
      </ul>
    </div>
  ) : null;
}

/** One approver's decision, with the reason if it is ignored. */
function ApprovalItem(props: { approval: Approval; why?: string }) {
  const t = useTexts();
  const { approval, why } = props;
  const tone = approval.decision === 'approve' ? 'met' : 'warning';
  return (
    <li>
      <StatusBadge tone={why ? 'neutral' : tone} plain>
        <Actor actor={approval.by} /> {t(`approvals.${approval.decision}`)},{' '}
        <RelativeTime at={approval.at} />
        {why && `, ${t('approvals.ignored')}`}
      </StatusBadge>
      {approval.comment && (
        <blockquote className={styles.comment}>{approval.comment}</blockquote>
      )}
      {why && <p className={styles.meta}>{why}</p>}
    </li>
  );
}
