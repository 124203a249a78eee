import { Link } from 'react-router-dom';
import AcUnitIcon from '@material-ui/icons/AcUnit';
import ArrowUpwardIcon from '@material-ui/icons/ArrowUpward';
import {
  MatrixCell,
  MatrixColumn,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import { behindOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { TabState } from '../../navigation/useTabState';
import { Texts, useTexts } from '../../texts/useTexts';
import { shortValue } from '../../model/heldVersions';
import {
  nameHeadline,
  firstFinding,
  hasArrow,
  hasProblem,
  leadingStage,
  stagesLike,
  versionsOf,
} from './rows';
import {
  EnvironmentMark,
  RelativeTime,
  StatusBadge,
  VersionSwatch,
} from '../../ui';
import styles from './StageTile.module.css';

/**
 * Shows a pipeline's version in one environment. Only states that need
 * attention are colored.
 */
export function StageTile(props: {
  cell: MatrixCell;
  /** Set if no column header shows the environment. */
  environment?: MatrixColumn;
  /** Names a stage with its environment. Set if the column does not tell it. */
  foldedName?(stage: MatrixStage): string;
  tabIndex: number;
  hrefOf(state: TabState): string | undefined;
}) {
  const t = useTexts();
  const label = useFindingLabel();
  const { cell, foldedName } = props;
  const stage = leadingStage(cell);
  const status = firstFinding(stage);
  const { tone } = status;
  const awaitingApproval = hasProblem(stage) ? undefined : stage.waiting.at(0);
  const promotedAndServing = stage.serving ? [] : stage.current;
  const since = promotedAndServing
    .map(current => current.since)
    .sort()
    .at(-1);
  const [headline, versionLabel] = versionLinesOf(t, stage);
  const note = pendingVersionsText(t, cell.stages);
  // A problem needs the whole line, and a note already names the next version.
  const behind = hasProblem(stage) || note ? 0 : behindOf(stage);
  // The arrow beside the tile already says that the version can follow.
  const reason =
    !hasArrow(stage) && (stage.next ?? (stage.rolledBack && 'rolledBack'));
  const isFrozen = cell.stages.some(({ freeze }) => freeze);
  const scope = scopeOf(t, cell, stage, foldedName);
  // A tile has room for three lines. The tooltip has the rest.
  const isFull = headline ? note || scope : note && foldedName;
  // The note needs a whole line, so the stage's name replaces the version's age.
  const nameInHeadline = note && headline && foldedName?.(stage);
  const summaryOf = (each: MatrixStage) =>
    [
      foldedName?.(each) ?? each.name,
      ...versionLinesOf(t, each),
      label(firstFinding(each)),
      each.freeze && t('matrix.frozenBy', { name: each.freeze.title }),
      pendingVersionsText(t, [each]),
    ]
      .filter(Boolean)
      .join(' · ');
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
      title={cell.stages.map(summaryOf).join('\n')}
    >
      {props.environment && (
        <div className={styles.environment}>
          <EnvironmentMark environment={props.environment} />
        </div>
      )}
      {headline && (
        <div className={styles.line}>
          <span className={styles.version}>
            {promotedAndServing.map(({ freight, colorIndex }) => (
              <VersionSwatch
                key={freight}
                freight={{ id: freight, colorIndex }}
              />
            ))}
            {headline}
          </span>{' '}
          {nameInHeadline && <span>{nameInHeadline}</span>}
          {since && !nameInHeadline && (
            <small>
              <RelativeTime at={since} narrow />
            </small>
          )}
        </div>
      )}
      <div className={styles.details}>
        <div className={`${styles.line} ${styles.status}`}>
          <StatusBadge plain tone={tone}>
            {label(status)}
          </StatusBadge>{' '}
          {isFrozen && (
            <small className={styles.frozen}>
              <AcUnitIcon
                fontSize="inherit"
                titleAccess={note && t('matrix.states.frozen')}
              />
              {/* A note needs the rest of the line. */}
              {!note && t('matrix.states.frozen')}
              {behind > 0 && ','}
            </small>
          )}{' '}
          {behind > 0 && (
            <small className={styles.behind}>
              {t('matrix.behind', { number: String(behind) })}
              {reason && !isFrozen && !scope && (
                <span>, {t(`matrix.next.${reason}`)}</span>
              )}
            </small>
          )}
        </div>
        {versionLabel && !isFull && (
          <div className={styles.statusMessage}>{versionLabel}</div>
        )}
        {note && <div className={styles.statusMessage}>{note}</div>}
        {(!note || (foldedName && !headline)) && scope && (
          <small>{scope}</small>
        )}
      </div>
    </Link>
  );
}

/** Icon button at the end of a tile. */
export function PromoteButton(props: {
  label: string;
  tabIndex: number;
  onPress(): void;
}) {
  return (
    <button
      type="button"
      className={styles.promote}
      aria-label={props.label}
      aria-keyshortcuts="P"
      title={props.label}
      tabIndex={props.tabIndex}
      onClick={props.onPress}
    >
      <ArrowUpwardIcon fontSize="inherit" />
    </button>
  );
}

/** Says which stages of a cell the displayed version and status apply to. */
function scopeOf(
  t: Texts,
  cell: MatrixCell,
  stage: MatrixStage,
  foldedName: ((stage: MatrixStage) => string) | undefined,
): string | undefined {
  const matching = stagesLike(cell, stage);
  // A count would hide which of the folded environments is meant.
  if (foldedName) {
    return matching.map(foldedName).join(', ');
  }
  if (cell.stages.length === 1) {
    return undefined;
  }
  const number = String(cell.stages.length);
  if (matching.length === cell.stages.length) {
    return t('matrix.allStages', { number });
  }
  return matching.length === 1
    ? `${t('matrix.stages', { number })} ${stage.name}`
    : t('matrix.someStages', { matching: String(matching.length), number });
}

/**
 * Returns the lines above and below the status. A bare version is omitted where
 * it would read as the one that failed, or is not known to run.
 */
function versionLinesOf(
  t: Texts,
  stage: MatrixStage,
): [above?: string, below?: string] {
  const { state, serving, inGit } = stage;
  const running = shortValue(nameHeadline(stage));
  const freight = versionsOf(stage.current);
  if (inGit && inGit !== nameHeadline(stage)) {
    return [running, t('facts.versionInGit', { freight: inGit })];
  }
  if (state === 'promotionFailed' && running) {
    return [undefined, t('matrix.after.promotionFailed', { freight: running })];
  }
  if (!freight || state === 'promoting' || inGit === freight) {
    return [running];
  }
  const label = stage.external ? 'matrix.expected' : 'matrix.promoted';
  return state === 'deployFailed' || state === 'drifted'
    ? [serving && running, t(`matrix.after.${state}`, { freight })]
    : [running, serving && t(label, { freight })];
}

function pendingVersionsText(
  t: Texts,
  stages: MatrixStage[],
): string | undefined {
  for (const kind of ['waiting', 'incoming'] as const) {
    const versions = versionsOf(stages.flatMap(stage => stage[kind]));
    if (versions) {
      const key =
        kind === 'waiting' && needsOnlyOverride(stages) ? 'override' : kind;
      return `${t(`matrix.${key}`)} ${versions}`;
    }
  }
  return undefined;
}

function needsOnlyOverride(stages: MatrixStage[]): boolean {
  const findings = stages.flatMap(stage => stage.findings ?? []);
  return (
    findings.some(({ kind }) => kind === 'needsOverride') &&
    !findings.some(({ needs }) => needs === 'approvers')
  );
}
