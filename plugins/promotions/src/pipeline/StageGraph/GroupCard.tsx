import { useId } from 'react';
import { Box, Button, Text } from '@backstage/ui';
import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { findingsOf } from '@promotions/backstage-plugin-promotions-common/pages';
import { StageDecisions } from '../board/useDecisions';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { shortValue } from '../../model/heldVersions';
import { findBadgeTone } from '../../model/serving';
import { countBy } from './countBy';
import { promoteState } from '../board/promoteState';
import { stageChecks } from '../board/stageChecks';
import {
  EnvironmentMark,
  StatusBadge,
  useVersion,
  VersionSwatch,
} from '../../ui';
import { ConditionCounts } from './ConditionCounts';
import { Verdict } from '../../promotion/Decision/Verdict';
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
  const label = useFindingLabel();
  const id = useId();
  const { stages, freightById } = props;
  const [first] = stages;
  const ids = stages.flatMap(({ serving }) => serving?.freight ?? []);
  const all = ids.map(freight => freightById.get(freight));
  const values = stages.flatMap(({ serving }) => serving?.value ?? []);
  const waiting = stages.flatMap(({ queue }) => queue).length;
  const states = stages.map(stage => {
    const [finding] = findingsOf(stage);
    return { ...finding, tone: findBadgeTone(stage, finding) };
  });
  // A count is green only if all of its stages are.
  const findTone = (text: string) =>
    states.find(it => label(it) === text && it.tone !== 'success')?.tone ??
    'success';
  return (
    <Box
      as="article"
      bg="neutral"
      aria-labelledby={id}
      className={styles.card}
      data-stage={first.name}
    >
      <div className={styles.groupHead}>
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
          <EnvironmentMark environment={first.environment} showColor />
        )}
        <Button
          size="small"
          variant="tertiary"
          aria-label={t('graph.showGroupOf', { first: first.name })}
          onPress={props.onExpand}
        >
          {t('graph.showGroup')}
        </Button>
      </div>
      <div className={styles.part}>
        <span className={styles.secondary}>
          {first.name} … {stages[stages.length - 1].name}
        </span>
        {countBy(ids, String).map(([freight, count]) => (
          <span key={freight}>
            <VersionSwatch freight={freightById.get(freight)} />
            {count} × {version(freightById.get(freight), freight, all)}
          </span>
        ))}
        {countBy(values, shortValue).map(([value, count]) => (
          <span key={value}>
            {count} × {value}
          </span>
        ))}
      </div>
      <div className={styles.inline}>
        {countBy(states, label).map(([text, count]) => (
          <StatusBadge key={text} tone={findTone(text)} plain>
            {count} {text}
          </StatusBadge>
        ))}
        {waiting > 0 && (
          <StatusBadge tone="waiting" plain>
            {t('graph.queue', { count: waiting })}
          </StatusBadge>
        )}
      </div>
      <ConditionCounts checks={stages.flatMap(stageChecks)} />
      {props.selected && <Verdicts {...props} />}
    </Box>
  );
}

/** Counts the stages by their verdict for the selected freight. */
function Verdicts(props: { stages: BoardStage[]; decisions: StageDecisions }) {
  const verdicts = props.stages.flatMap(stage => {
    const decision = props.decisions.byStage.get(stage.name);
    const { kind } = promoteState({ stage, decision });
    return decision && kind !== 'current' && kind !== 'external'
      ? decision.verdict
      : [];
  });
  return verdicts.length > 0 ? (
    <div className={styles.inline}>
      {countBy(verdicts, verdict => verdict).map(([verdict, count]) => (
        <Verdict key={verdict} verdict={verdict} count={count} />
      ))}
    </div>
  ) : null;
}
