import { Link } from 'react-router-dom';
import {
  MatrixCell,
  MatrixColumn,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import { TabState } from '../../hooks/useTabState';
import { Texts, useTexts } from '../../hooks/useTexts';
import {
  behindOf,
  hasProblem,
  leadingStage,
  versionsOf,
} from '../../lib/matrix/rows';
import { STATUS_TONES } from '../../lib/stageStatus';
import { EnvironmentMark, RelativeTime, StatusBadge } from '../common';
import styles from './StageTile.module.css';

/**
 * Shows a pipeline's version in one environment. Only states that need
 * attention are colored.
 */
export function StageTile(props: {
  cell: MatrixCell;
  /** Set if no column header shows the environment. */
  environment?: MatrixColumn;
  tabIndex: number;
  hrefOf(state: TabState): string | undefined;
}) {
  const t = useTexts();
  const { cell } = props;
  const stage = leadingStage(cell);
  const tone = STATUS_TONES[stage.state];
  const awaitingApproval = hasProblem(cell) ? undefined : stage.waiting.at(0);
  const since = stage.current
    .map(current => current.since)
    .sort()
    .at(-1);
  const behind = behindOf(stage);
  const versionLabel = versionLabelOf(t, stage);
  const note = pendingVersionsText(t, cell.stages);
  const href = props.hrefOf({
    stage: stage.name,
    ...(awaitingApproval && {
      freight: awaitingApproval.freight,
      view: 'approvals',
    }),
  });
  return (
    <Link
      to={href ?? ''}
      className={styles.tile}
      data-tone={awaitingApproval ? 'waiting' : tone}
      tabIndex={props.tabIndex}
      title={cell.stages.map(each => summaryOf(t, each)).join('\n')}
    >
      {props.environment && (
        <div className={styles.environment}>
          <EnvironmentMark environment={props.environment} />
        </div>
      )}
      {since && !versionLabel && (
        <div className={styles.line}>
          <span className={styles.version}>{versionsOf(stage.current)}</span>{' '}
          <small>
            <RelativeTime at={since} narrow />
          </small>
        </div>
      )}
      <div className={styles.line}>
        <StatusBadge plain tone={tone}>
          {t(`stageStatus.${stage.state}`)}
        </StatusBadge>{' '}
        {behind > 0 && (
          <small className={styles.behind}>
            {t('matrix.behind', { number: String(behind) })}
          </small>
        )}
      </div>
      {versionLabel && <div className={styles.news}>{versionLabel}</div>}
      {note && <div className={styles.news}>{note}</div>}
      {!note && cell.stages.length > 1 && (
        <small>
          {t('matrix.stages', { number: String(cell.stages.length) })}{' '}
          {stage.name}
        </small>
      )}
    </Link>
  );
}

/**
 * After a failure to arrive, a bare version above the status would mislead: a
 * failed promotion leaves the previous version current, and after a failed
 * deployment the current version is not the one that runs.
 */
function versionLabelOf(
  t: Texts,
  { state, current }: MatrixStage,
): string | undefined {
  return current.length > 0 &&
    (state === 'promotionFailed' || state === 'deployFailed')
    ? t(`matrix.after.${state}`, { freight: versionsOf(current) })
    : undefined;
}

function pendingVersionsText(
  t: Texts,
  stages: MatrixStage[],
): string | undefined {
  for (const kind of ['waiting', 'incoming'] as const) {
    const versions = versionsOf(stages.flatMap(stage => stage[kind]));
    if (versions) {
      return `${t(`matrix.${kind}`)} ${versions}`;
    }
  }
  return undefined;
}

function summaryOf(t: Texts, stage: MatrixStage): string {
  return [
    stage.name,
    versionLabelOf(t, stage) ?? versionsOf(stage.current),
    t(`stageStatus.${stage.state}`),
    pendingVersionsText(t, [stage]),
  ]
    .filter(Boolean)
    .join(' · ');
}
