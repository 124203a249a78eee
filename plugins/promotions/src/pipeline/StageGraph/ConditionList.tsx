import {
  isInGroup,
  isProblem,
  targetHealth,
} from '@promotions/backstage-plugin-promotions-common/pages';
import {
  BoardStage,
  Finding,
} from '@promotions/backstage-plugin-promotions-common';
import { Texts, useTexts } from '../../texts/useTexts';
import { StageCheck } from '../board/stageChecks';
import { RelativeTime, Since, StatusBadge } from '../../ui';
import { useShortList } from '../../ui/useShortList';
import { useLabelWithVersion } from './Findings';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { hasKind } from '../../model/findings';
import type { StageCardProps } from './props';
import styles from './StageCard.module.css';

interface Props {
  stage: BoardStage;
  nameOf(freight: string): string;
  onOpen(check: StageCheck): void;
}

/** Returns the handler that opens the details of a card's condition. */
export function openCheck({ stage, onOpen }: StageCardProps) {
  return ({ kind, type }: StageCheck) =>
    kind === 'finding'
      ? onOpen(stage.name, 'now')
      : onOpen(stage.name, 'conditions', type);
}

/** The badges of a stage's checks. */
export function ConditionList(props: Props & { checks: StageCheck[] }) {
  const t = useTexts();
  return (
    <ul className={styles.checks} aria-label={t('graph.conditions')}>
      {props.checks.map((check, index) => (
        <li key={index} className={styles.check}>
          <ConditionBadge {...props} check={check} />
        </li>
      ))}
    </ul>
  );
}

/** Opens the reason and history of a condition. A failing one says where, and since when. */
function ConditionBadge(props: Props & { check: StageCheck }) {
  const t = useTexts();
  const short = useShortList(2);
  const kindLabel = useFindingLabel();
  const findingLabel = useLabelWithVersion(props);
  const { check } = props;
  const { tone, share, message, finding, otherFreight } = check;
  const labelOf = () => {
    // A custom health check is labeled with its own name, because the finding's
    // label would be the same for all of them.
    if (finding && (check.kind !== 'condition' || check.name === 'Healthy')) {
      return findingLabel(finding);
    }
    const condition =
      check.kind === 'task' || check.kind === 'condition'
        ? resultLabel(t, check)
        : kindLabel({ kind: check.status });
    return otherFreight
      ? t('graph.conditionAbout', {
          condition,
          freight: props.nameOf(otherFreight),
        })
      : condition;
  };
  const isFine = tone === 'success' || tone === 'neutral';
  const failing =
    check.kind === 'condition' &&
    !isFine &&
    (finding || check.status === 'False') &&
    check;
  return (
    <>
      <button
        type="button"
        className={styles.plainButton}
        title={message}
        onClick={() => props.onOpen(check)}
      >
        <StatusBadge tone={tone} plain={isFine}>
          {share && share.total > 1 && !failing
            ? t('stageCard.share', {
                label: labelOf(),
                done: String(share.done),
                total: String(share.total),
              })
            : labelOf()}
        </StatusBadge>
      </button>
      <span className={styles.secondary}>
        {share &&
          failing &&
          failing.targets.length > 0 &&
          `${t('stageCard.onTargets', { names: short(failing.targets) })} `}
        {finding ? (
          <Age finding={finding} />
        ) : (
          failing && <Since at={failing.condition.lastTransitionAt} />
        )}
      </span>
    </>
  );
}

/**
 * Shows how long a problem has lasted, or when it happened. Renders nothing for
 * a stall, whose message already states the duration.
 */
export function Age({ finding }: { finding: Finding }) {
  const { since, cause, detailOf } = finding;
  if (
    !since ||
    detailOf ||
    !isProblem(finding) ||
    isInGroup(finding, 'stall')
  ) {
    return null;
  }
  return cause.conditions ||
    hasKind(finding, 'drifted', 'outage', 'originFailing') ? (
    <Since at={since} />
  ) : (
    <RelativeTime at={since} narrow />
  );
}

function resultLabel(
  t: Texts,
  check: StageCheck & { kind: 'task' | 'condition' },
): string {
  if (check.kind === 'task') {
    const { state, title, name } = check.task;
    return state === 'Succeeded'
      ? (title ?? name)
      : t('stageCard.task', { name: title ?? name, state: t(`task.${state}`) });
  }
  return conditionLabel(t, check);
}

const HEALTH_LABELS = {
  healthy: 'stageCard.healthy',
  unhealthy: 'stageStatus.unhealthy',
  notReady: 'stageStatus.notReady',
  noResponse: 'stageStatus.noResponse',
  unknown: 'stageCard.healthUnknown',
} as const;

function conditionLabel(
  t: Texts,
  { name: type, status, condition }: StageCheck & { kind: 'condition' },
): string {
  if (type === 'Healthy' && ['True', 'False', 'Unknown'].includes(status)) {
    return t(HEALTH_LABELS[targetHealth(condition)]);
  }
  if (status === 'False' || status === 'Unknown') {
    return t(`stageCard.condition${status}`, { type });
  }
  return status === 'True' ? type : t('graph.conditionOf', { type, status });
}
