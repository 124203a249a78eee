import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  hasDrift,
  isInGroup,
  targetHealth,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { listShownCanaries } from '../../model/canaries';
import { findBadgeTone } from '../../model/serving';
import { isHealthCheck } from '../../model/tones';
import { useTexts } from '../../texts/useTexts';
import { findShownIncoming } from '../board/agreement';
import { hasIncident } from '../board/incident';
import { stageChecks } from '../board/stageChecks';
import { StatusBadge } from '../../ui';
import { AgreementLine } from './AgreementLine';
import { Canaries } from './Canaries';
import { ConditionCounts } from './ConditionCounts';
import { ConditionList, openCheck } from './ConditionList';
import { RunningMark } from './DoNotShip';
import { Headline } from './Headline';
import { RunLogLink } from './LogLink';
import { CardPartProps } from './props';
import { StageLinks } from './StageLinks';
import { ReleaseCommits } from './ReleaseCommits';
import { VersionNote } from './VersionNote';
import { cardFindings } from '../board/cardFindings';
import { FindingLines, FindingMessage, useLabelWithVersion } from './Findings';
import styles from './StageCard.module.css';

const MAX_CANARIES = 3;

/** The upper half of a card: the serving versions and their conditions. */
export function CurrentVersion(props: CardPartProps) {
  const t = useTexts();
  const { stage, live } = props;
  const isIncident = hasIncident(stage);
  const promoted = stage.current
    .map(({ freight }) => freight)
    .filter(id => !stage.overwritten?.includes(id));
  const runningOrArriving = new Set([
    ...(stage.serving?.freight ?? []),
    ...(hasDrift(stage) ? [] : promoted),
  ]);
  return (
    <div className={styles.part} data-testid="current-version">
      <Headline {...props} />
      <AgreementLine {...props} />
      {!isIncident && <VersionNote {...props} />}
      {!isIncident && (
        <ReleaseCommits {...props} className={styles.secondary} />
      )}
      {stage.controlFlow && (
        <p className={styles.secondary} title={t('graph.controlFlowHelp')}>
          {t('stageStatus.passesOn')}
        </p>
      )}
      {isIncident ? <Health {...props} /> : <Conditions {...props} />}
      {!props.isCompact && <Canaries {...props} limit={MAX_CANARIES} />}
      {[...runningOrArriving].map(id => (
        <RunningMark
          key={id}
          stage={stage}
          freight={live.freightById.get(id)}
        />
      ))}
    </div>
  );
}

/**
 * Omits a health check that only waits for the new pods. The line below the
 * headline counts them, and "Not ready" would seem to describe the headline.
 */
function listCardChecks(stage: BoardStage) {
  const hasPodCount = findShownIncoming(stage)?.workload !== undefined;
  return stageChecks(stage).filter(
    it =>
      !(
        hasPodCount &&
        it.kind === 'condition' &&
        !it.finding &&
        isHealthCheck(stage, it) &&
        targetHealth(it.condition) === 'notReady'
      ),
  );
}

/** The health checks that no finding of an incident describes. The panel has the other conditions. */
function Health(props: CardPartProps) {
  const { stage } = props;
  const checks = listCardChecks(stage).filter(
    it => !it.finding && isHealthCheck(stage, it),
  );
  const isDown = findingsOf(stage).some(it => isInGroup(it, 'down'));
  return checks.length > 0 && !isDown ? (
    <ConditionList {...props} checks={checks} onOpen={openCheck(props)} />
  ) : null;
}

function Conditions(props: CardPartProps) {
  const t = useTexts();
  const label = useLabelWithVersion(props);
  const { stage, onOpen, isCompact } = props;
  const { lead, current, upper } = cardFindings(stage);
  const checks = listCardChecks(stage);
  const isShownBelow =
    lead && isInGroup(lead, 'canary') && listShownCanaries(stage).length > 0;
  return (
    <>
      {isCompact && checks.length > 0 && (
        <div className={styles.inline}>
          <StatusBadge tone={findBadgeTone(stage, current)}>
            {label(current)}
          </StatusBadge>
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
        <ConditionList {...props} checks={checks} onOpen={openCheck(props)} />
      )}
      {lead && (
        <FindingMessage
          {...props}
          finding={lead}
          text={isShownBelow ? '' : undefined}
        />
      )}
      <RunLogLink {...props} />
      <FindingLines {...props} findings={upper} />
      {!isCompact && <StageLinks stage={stage} />}
    </>
  );
}
