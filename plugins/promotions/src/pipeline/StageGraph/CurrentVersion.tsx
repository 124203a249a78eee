import {
  findingsOf,
  hasDrift,
  isProblemTone,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { stageChecks } from '../board/stageChecks';
import { StatusBadge } from '../../ui';
import { ActualVersions } from './ActualVersions';
import { ConditionCounts } from './ConditionCounts';
import { ConditionList } from './ConditionList';
import { DoNotShip } from './DoNotShip';
import { LogLink } from './LogLink';
import { CardPartProps } from './props';
import { VersionNote } from './VersionNote';
import { cardFindings } from '../board/cardFindings';
import { FindingLines, FindingMessage } from './Findings';
import styles from './StageCard.module.css';

/** The upper half of a card: the actual versions and their conditions. */
export function CurrentVersion(props: CardPartProps) {
  const t = useTexts();
  const { stage, live, nameOf, onOpen, isCompact } = props;
  const label = useFindingLabel();
  const { lead, current, upper } = cardFindings(stage);
  const checks = stageChecks(stage);
  const { actual } = stage;
  const promoted = stage.current
    .map(({ freight }) => freight)
    .filter(id => !stage.overwritten?.includes(id));
  const logged = findingsOf(stage).find(
    it => it.runId && isProblemTone(it.tone),
  );
  const runningOrArriving = new Set([
    ...(actual?.freight ?? []),
    ...(hasDrift(stage) ? [] : promoted),
  ]);
  return (
    <div className={styles.part} data-testid="current-version">
      <ActualVersions {...props} />
      <VersionNote {...props} />
      {stage.controlFlow && (
        <p className={styles.secondary} title={t('graph.controlFlowHelp')}>
          {t('stageStatus.passesOn')}
        </p>
      )}
      {isCompact && checks.length > 0 && (
        <div className={styles.inline}>
          <StatusBadge tone={current.tone}>{label(current)}</StatusBadge>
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
            kind === 'finding'
              ? onOpen(stage.name, 'now')
              : onOpen(stage.name, 'conditions', type)
          }
        />
      )}
      {lead && <FindingMessage {...props} finding={lead} />}
      {logged?.promotionId && (
        <LogLink
          promotionId={logged.promotionId}
          freight={logged.freight.map(nameOf).join(', ')}
          stage={stage.name}
        />
      )}
      <FindingLines {...props} findings={upper} />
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
    </div>
  );
}
