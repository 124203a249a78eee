import { ReactNode } from 'react';
import { ButtonLink } from '@backstage/ui';
import {
  InboxItem,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  MatrixFinding,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { Tone } from '../../model/tones';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useInboxItem } from '../../promotion/ApprovalsPage/useInboxItem';
import { ReviewButton } from '../../promotion/Requests';
import { useTexts } from '../../texts/useTexts';
import { RelativeTime, Sentence, StatusBadge } from '../../ui';
import { useFindingCause, useFindingLabel } from '../../ui/useFindingTexts';
import { fullNameOf } from '../MatrixPage/rows';
import styles from './FleetAttention.module.css';

/** A stage's finding, or else the pipeline's invalid document. */
export function FindingLine(props: {
  row: MatrixRow;
  stage?: string;
  finding?: MatrixFinding;
  isAfterRollback?: boolean;
  stages?: number;
}) {
  const t = useTexts();
  const label = useFindingLabel();
  const causeOf = useFindingCause();
  const hrefOf = usePipelineHref();
  const { row, stage, finding, stages = 1 } = props;
  const system = stages > 1 && finding?.system;
  const component = fullNameOf(row);
  const status = finding ? label(finding) : t('matrix.states.invalidDocument');
  return (
    <Line
      component={system || component}
      stage={
        system
          ? t('fleetAttention.affectedStages', { number: String(stages) })
          : stage
      }
      tone={finding?.tone ?? 'danger'}
      status={
        props.isAfterRollback
          ? t('fleetAttention.afterRollback', { status })
          : status
      }
      cause={finding ? causeOf(finding) : row.documentError?.message}
      since={(finding ?? row.documentError)?.since}
    >
      <ButtonLink
        variant="tertiary"
        aria-label={t('fleetAttention.viewOf', {
          name: [component, stage].join(' ').trim(),
        })}
        href={hrefOf(
          { id: row.pipelineId, entityRef: row.entityRef },
          stage ? { stage } : {},
        )}
      >
        {t('fleetAttention.view')}
      </ButtonLink>
    </Line>
  );
}

export function ApprovalLine({ item }: { item: InboxItem }) {
  const t = useTexts();
  const { stage, promotion } = item;
  const { component, version, review, train } = useInboxItem(item);
  const subject = train ? t('train.train') : version;
  return (
    <Line
      component={component}
      stage={stage}
      tone="waiting"
      status={t('inbox.title')}
      cause={
        isRollbackPromotion(promotion)
          ? t('action.rollback', { freight: subject })
          : subject
      }
      since={promotion?.request?.since ?? promotion?.createdAt}
    >
      <ReviewButton {...review} variant="tertiary" />
    </Line>
  );
}

function Line(props: {
  component: string;
  stage: string | undefined;
  tone: Tone;
  status: string;
  cause: string | undefined;
  since: string | undefined;
  /** The button. */
  children: ReactNode;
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
      {props.children}
    </li>
  );
}
