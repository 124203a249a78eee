import { ButtonLink } from '@backstage/ui';
import {
  InboxItem,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  MatrixFinding,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Tone } from '../../model/tones';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useReviewHref } from '../../navigation/useReviewHref';
import { useInboxItem } from '../../promotion/ApprovalsPage/useInboxItem';
import { useTexts } from '../../texts/useTexts';
import { RelativeTime, Sentence, StatusBadge } from '../../ui';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { fullNameOf } from '../MatrixPage/rows';
import styles from './FleetAttention.module.css';

/** A stage's finding, or else the pipeline's invalid document. */
export function FindingLine(props: {
  row: MatrixRow;
  stage?: string;
  finding?: MatrixFinding;
}) {
  const t = useTexts();
  const label = useFindingLabel();
  const hrefOf = usePipelineHref();
  const { row, stage, finding } = props;
  const component = fullNameOf(row);
  return (
    <Line
      component={component}
      stage={stage}
      tone={finding?.tone ?? 'danger'}
      status={finding ? label(finding) : t('matrix.states.invalidDocument')}
      cause={finding?.message}
      since={finding?.since}
      action={t('fleetAttention.view')}
      actionName={t('fleetAttention.viewOf', {
        name: [component, stage].join(' ').trim(),
      })}
      href={hrefOf(
        { id: row.pipelineId, entityRef: row.entityRef },
        stage ? { stage } : {},
      )}
    />
  );
}

export function ApprovalLine({ item }: { item: InboxItem }) {
  const t = useTexts();
  const { pipeline, stage, freight, promotion, gates, overridable = [] } = item;
  const { component, version, subject } = useInboxItem(item);
  const hrefOf = useReviewHref();
  return (
    <Line
      component={component}
      stage={stage}
      tone="waiting"
      status={t('inbox.title')}
      cause={
        isRollbackPromotion(promotion)
          ? t('action.rollback', { freight: version })
          : version
      }
      since={promotion?.request?.since ?? promotion?.createdAt}
      action={t('approvals.review')}
      actionName={t('approvals.reviewOf', {
        freight: subject,
        stage,
        gate: [...gates, ...overridable].join(', '),
      })}
      href={hrefOf(pipeline.id, stage, freight.id)}
    />
  );
}

function Line(props: {
  component: string;
  stage: string | undefined;
  tone: Tone;
  status: string;
  cause: string | undefined;
  since: string | undefined;
  action: string;
  /** Accessible name of the button. */
  actionName: string;
  href: string | undefined;
}) {
  const { component, stage = '', cause, since } = props;
  return (
    <li className={styles.line}>
      <span className={styles.place} title={`${component} ${stage}`}>
        <strong>{component}</strong> {stage}
      </span>{' '}
      <span className={styles.cause} title={cause}>
        <StatusBadge plain tone={props.tone}>
          {props.status}
        </StatusBadge>{' '}
        {cause && (
          <small>
            <Sentence text={cause} />
          </small>
        )}
      </span>{' '}
      <small>{since && <RelativeTime at={since} narrow />}</small>{' '}
      <ButtonLink
        variant="tertiary"
        aria-label={props.actionName}
        href={props.href}
      >
        {props.action}
      </ButtonLink>
    </li>
  );
}
