import {
  hasDrift,
  runningSituation,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useSituationText } from '../../ui/useSituationText';
import { useStatusLabel } from '../../ui/useStatusLabel';
import { useTexts } from '../../texts/useTexts';
import { rollbackOutcomes } from '../../model/rollback';
import { stageChecks } from '../board/stageChecks';
import { StatusBadge } from '../../ui';
import { ActualVersions } from './ActualVersions';
import { ConditionCounts } from './ConditionCounts';
import { ConditionList } from './ConditionList';
import { DoNotShip } from './DoNotShip';
import { LastRollback } from './LastRollback';
import { LogLink } from './LogLink';
import { Message } from './Message';
import { CardPartProps } from './props';
import { RollbackBadge } from './RollbackBadge';
import { VersionNote } from './VersionNote';
import { isProblemTone } from '../../model/tones';
import styles from './StageCard.module.css';

/** The upper half of a card: the actual versions and their conditions. */
export function CurrentVersion(props: CardPartProps) {
  const t = useTexts();
  const { stage, live, nameOf, onOpen, isCompact } = props;
  const label = useStatusLabel();
  const textOf = useSituationText(stage, nameOf);
  const state = runningSituation(stage, nameOf);
  const { name: status, tone } = state;
  const checks = stageChecks(stage);
  const { run, actual } = stage;
  const promoted = stage.current
    .map(({ freight }) => freight)
    .filter(id => !stage.overwritten?.includes(id));
  // These have a richer form of their sentence.
  const isExplained =
    status === 'rolledBack' ||
    status === 'changedOutside' ||
    (status === 'drifted' &&
      promoted.some(id => !actual?.freight.includes(id)));
  const hasSentence = isProblemTone(tone) || (tone === 'info' && !isCompact);
  const runningOrArriving = new Set([
    ...(actual?.freight ?? []),
    ...(hasDrift(stage) ? [] : promoted),
  ]);
  return (
    <div className={styles.part} data-testid="current-version">
      <ActualVersions {...props} />
      <VersionNote {...props} />
      {status === 'passesOn' && (
        <p className={styles.secondary} title={t('graph.controlFlowHelp')}>
          {t('stageStatus.passesOn')}
        </p>
      )}
      {isCompact && checks.length > 0 && (
        <div className={styles.inline}>
          <StatusBadge tone={tone}>{label(state)}</StatusBadge>
          <button
            type="button"
            className={styles.plainButton}
            title={t('graph.showConditions', { stage: stage.name })}
            onClick={() => onOpen(stage.name, 'conditions')}
          >
            <ConditionCounts checks={checks} />
          </button>
        </div>
      )}
      {!isCompact && checks.length > 0 && (
        <ConditionList
          stage={stage}
          checks={checks}
          nameOf={nameOf}
          onOpen={({ kind, type }) =>
            kind === 'outside'
              ? onOpen(stage.name, 'now')
              : onOpen(stage.name, 'conditions', type)
          }
        />
      )}
      {hasSentence && !isExplained && (
        <Message text={textOf(state)} tone={tone} />
      )}
      {state.advice && !isCompact && <Message text={state.advice} />}
      {run?.promotionId && (run.state === 'Failed' || run.problem) && (
        <LogLink
          promotionId={run.promotionId}
          freight={nameOf(run.freight)}
          stage={stage.name}
        />
      )}
      {!hasDrift(stage) && (
        <LastRollback stage={stage} nameOf={nameOf} isCompact={isCompact} />
      )}
      {[...runningOrArriving].map(freight => (
        <DoNotShip
          key={freight}
          {...props}
          freight={live.freightById.get(freight)}
          name={nameOf(freight)}
          isUpstream={props.board.stages.some(it =>
            it.upstreams.includes(stage.name),
          )}
        />
      ))}
      {rollbackOutcomes(stage.conditions)
        .filter(({ kind }) => kind !== 'done')
        .map(outcome => (
          <RollbackBadge
            key={outcome.from}
            stage={stage}
            outcome={outcome}
            nameOf={nameOf}
          />
        ))}
    </div>
  );
}
