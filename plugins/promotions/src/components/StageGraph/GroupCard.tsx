import { useId } from 'react';
import { Box, Button, Text } from '@backstage/ui';
import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { StageDecisions } from '../../hooks/useDecisions';
import { useTexts } from '../../hooks/useTexts';
import { countBy } from '../../lib/countBy';
import { promoteState } from '../../lib/promoteState';
import { STATUS_TONES, stageStatus } from '../../lib/stageStatus';
import { verdictTone } from '../../lib/tones';
import { EnvironmentMark, StatusBadge, useVersion } from '../common';
import styles from './StageCard.module.css';

/**
 * One card for a group of parallel stages, with counts by version and status.
 */
export function GroupCard(props: {
  stages: BoardStage[];
  freightById: ReadonlyMap<string, Freight>;
  /** ID of the selected freight. */
  selected: string | undefined;
  decisions: StageDecisions;
  onExpand(): void;
}) {
  const t = useTexts();
  const version = useVersion();
  const id = useId();
  const { stages, freightById } = props;
  const [first] = stages;
  const all = stages.flatMap(({ current }) =>
    current.map(({ freight }) => freightById.get(freight)),
  );
  const versions = countBy(
    stages.flatMap(({ current }) => current.slice(0, 1)),
    ({ freight }) => version(freightById.get(freight), freight, all),
  );
  const waiting = stages.flatMap(({ queue }) => queue).length;
  const states = countBy(stages, stage => stageStatus(stage).status);
  return (
    <Box
      as="article"
      bg="neutral"
      aria-labelledby={id}
      className={styles.card}
      data-stage={first.name}
    >
      <div className={styles.head}>
        <Text
          as="h3"
          id={id}
          variant="body-large"
          weight="bold"
          className={styles.name}
          title={stages.map(({ name }) => name).join(', ')}
        >
          {t('graph.group', { number: String(stages.length) })}
        </Text>
        {first.environment && (
          <EnvironmentMark environment={first.environment} />
        )}
        <Button
          size="small"
          variant="tertiary"
          className={styles.details}
          aria-label={t('graph.showGroupOf', { first: first.name })}
          onPress={props.onExpand}
        >
          {t('graph.showGroup')}
        </Button>
      </div>
      <div className={styles.lines}>
        <span className={styles.secondary}>
          {first.name} … {stages[stages.length - 1].name}
        </span>
        {versions.map(([name, count]) => (
          <span key={name}>
            {count} × {name}
          </span>
        ))}
      </div>
      <div className={styles.state}>
        {states.map(([status, count]) => (
          <StatusBadge key={status} tone={STATUS_TONES[status]} plain>
            {count} {t(`stageStatus.${status}`)}
          </StatusBadge>
        ))}
        {waiting > 0 && (
          <StatusBadge tone="waiting" plain>
            {t('graph.queue', { count: waiting })}
          </StatusBadge>
        )}
      </div>
      {props.selected && <Verdicts {...props} />}
    </Box>
  );
}

/** Counts the stages by their verdict for the selected freight. */
function Verdicts(props: { stages: BoardStage[]; decisions: StageDecisions }) {
  const t = useTexts();
  const verdicts = props.stages.flatMap(stage => {
    const decision = props.decisions.byStage.get(stage.name);
    const { kind } = promoteState({
      stage,
      decision,
      freight: undefined,
      current: undefined,
    });
    return decision && kind !== 'current' ? decision.verdict : [];
  });
  return verdicts.length > 0 ? (
    <div className={styles.state}>
      {countBy(verdicts, verdict => verdict).map(([verdict, count]) => (
        <StatusBadge key={verdict} tone={verdictTone(verdict)}>
          {count} × {t(`verdict.${verdict}`)}
        </StatusBadge>
      ))}
    </div>
  ) : null;
}
