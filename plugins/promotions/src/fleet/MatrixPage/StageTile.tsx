import { Link } from 'react-router-dom';
import AcUnitIcon from '@material-ui/icons/AcUnit';
import ArrowUpwardIcon from '@material-ui/icons/ArrowUpward';
import {
  MatrixCell,
  MatrixColumn,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import { behindOf } from '@promotions/backstage-plugin-promotions-common/pages';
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

/** Names a stage with its environment. */
type FoldedName = (stage: MatrixStage) => string;

/**
 * Shows a pipeline's version in one environment. Only states that need
 * attention are colored.
 */
export function StageTile(props: {
  cell: MatrixCell;
  /** Set if no column header shows the environment. */
  environment?: MatrixColumn;
  /** Set if the column does not name the stage's environment. */
  foldedName?: FoldedName;
  tabIndex: number;
  hrefOf(state: TabState): string | undefined;
}) {
  const t = useTexts();
  const label = useFindingLabel();
  const { cell, foldedName } = props;
  const stage = leadingStage(cell);
  const awaitingApproval = hasProblem(stage) ? undefined : stage.waiting.at(0);
  const lines = chooseLines(t, cell, stage, foldedName);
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
      data-tone={awaitingApproval ? 'waiting' : firstFinding(stage).tone}
      tabIndex={props.tabIndex}
      title={cell.stages.map(summaryOf).join('\n')}
    >
      {props.environment && (
        <div className={styles.environment}>
          <EnvironmentMark environment={props.environment} />
        </div>
      )}
      {lines.headline && (
        <Headline stage={stage} text={lines.headline} name={lines.name} />
      )}
      <div className={styles.details}>
        <StatusLine
          stage={stage}
          isFrozen={cell.stages.some(({ freeze }) => freeze)}
          hasNote={Boolean(lines.note)}
          hasScope={Boolean(lines.scope)}
        />
        {lines.version && (
          <div className={styles.statusMessage}>{lines.version}</div>
        )}
        {lines.note && <div className={styles.statusMessage}>{lines.note}</div>}
        {lines.scope && <small>{lines.scope}</small>}
      </div>
    </Link>
  );
}

/** Chooses the texts of a tile, which has room for three lines. The tooltip has the rest. */
function chooseLines(
  t: Texts,
  cell: MatrixCell,
  stage: MatrixStage,
  foldedName: FoldedName | undefined,
): Partial<Record<'headline' | 'name' | 'version' | 'note' | 'scope', string>> {
  const [headline, version] = versionLinesOf(t, stage);
  const note = pendingVersionsText(t, cell.stages);
  const scope = scopeOf(t, cell, stage, foldedName);
  if (!note) {
    return headline && scope
      ? { headline, scope }
      : { headline, version, scope };
  }
  // The note needs a whole line, so the stage's name replaces the version's age.
  if (headline) {
    return { headline, note, name: foldedName?.(stage) };
  }
  return foldedName ? { note, scope } : { note, version };
}

/** Shows the version, followed by its age or by `name`. */
function Headline(props: { stage: MatrixStage; text: string; name?: string }) {
  const { stage, text, name } = props;
  const promotedAndServing = stage.serving ? [] : stage.current;
  const since = promotedAndServing
    .map(current => current.since)
    .sort()
    .at(-1);
  return (
    <div className={styles.line}>
      <span className={styles.version}>
        {promotedAndServing.map(({ freight, colorIndex }) => (
          <VersionSwatch key={freight} freight={{ id: freight, colorIndex }} />
        ))}
        {text}
      </span>{' '}
      {name && <span>{name}</span>}
      {since && !name && (
        <small>
          <RelativeTime at={since} narrow />
        </small>
      )}
    </div>
  );
}

/** Shows the status, a freeze, and how many versions the stage is behind. */
function StatusLine(props: {
  stage: MatrixStage;
  isFrozen: boolean;
  hasNote: boolean;
  hasScope: boolean;
}) {
  const t = useTexts();
  const label = useFindingLabel();
  const { stage, isFrozen, hasNote, hasScope } = props;
  const status = firstFinding(stage);
  // Omit the number of versions behind if a problem needs the whole line, or if
  // the note already names the next version.
  const behind = hasProblem(stage) || hasNote ? 0 : behindOf(stage);
  const reason = isFrozen || hasScope ? undefined : explainBehind(t, stage);
  const frozen = t('matrix.states.frozen');
  return (
    <div className={`${styles.line} ${styles.status}`}>
      <StatusBadge plain tone={status.tone}>
        {label(status)}
      </StatusBadge>{' '}
      {isFrozen && (
        <small className={styles.frozen}>
          <AcUnitIcon
            fontSize="inherit"
            titleAccess={hasNote ? frozen : undefined}
          />
          {/* A note needs the rest of the line. */}
          {!hasNote && frozen}
          {behind > 0 && ','}
        </small>
      )}{' '}
      {behind > 0 && (
        <small className={styles.behind}>
          {t('matrix.behind', { number: String(behind) })}
          {reason && <span>, {reason}</span>}
        </small>
      )}
    </div>
  );
}

function explainBehind(t: Texts, stage: MatrixStage): string | undefined {
  const reason = stage.next ?? (stage.rolledBack && 'rolledBack');
  // Omit the reason if the tile has a promote arrow, which already shows that
  // the next version can be promoted or requested.
  return reason && !hasArrow(stage) ? t(`matrix.next.${reason}`) : undefined;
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
  foldedName: FoldedName | undefined,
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
