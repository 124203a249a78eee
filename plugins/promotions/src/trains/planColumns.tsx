import { Checkbox } from '@backstage/ui';
import { TrainPlanRow } from '@promotions/backstage-plugin-promotions-common';
import { useComponentName } from '../data/useComponentName';
import { useTexts } from '../texts/useTexts';
import { Hint, Sentence, StatusBadge } from '../ui';
import styles from './trains.module.css';

const TONES = {
  member: 'met',
  waiting: 'waiting',
  needsChoice: 'warning',
  refused: 'danger',
  skipped: 'neutral',
  leftOut: 'neutral',
  external: 'neutral',
  later: 'neutral',
} as const;

/** Returns a function that names a row by its component and stage. */
export function useRowName() {
  const componentName = useComponentName();
  return ({ pipeline, stage }: Pick<TrainPlanRow, 'pipeline' | 'stage'>) =>
    [componentName(pipeline), stage].filter(Boolean).join(' ');
}

/** The component and stage of a row, with the checkbox that includes it. */
export function RowHeading(props: {
  row: TrainPlanRow;
  isIncluded: boolean;
  isDisabled: boolean;
  onChange(isIncluded: boolean): void;
}) {
  const t = useTexts();
  const { row } = props;
  return (
    <div className={styles.rowHeading}>
      <Checkbox
        aria-label={t('train.compose.include', { name: useRowName()(row) })}
        isSelected={props.isIncluded}
        isDisabled={props.isDisabled}
        onChange={props.onChange}
      />
      <span>
        <strong>{useComponentName()(row.pipeline)}</strong>{' '}
        <small>{row.stage}</small>
      </span>
    </div>
  );
}

export function RowStatus({ row: { status, message } }: { row: TrainPlanRow }) {
  const t = useTexts();
  const shown = status === 'member' && message ? 'waiting' : status;
  return (
    <div className={styles.rowStatus}>
      <StatusBadge plain tone={TONES[shown]}>
        {t(`train.status.${shown}`)}
      </StatusBadge>
      {message && (
        <Hint>
          <Sentence text={message} />
        </Hint>
      )}
    </div>
  );
}
