import { useId } from 'react';
import { Box, Button, Text } from '@backstage/ui';
import { useTexts } from '../../hooks/useTexts';
import { EnvironmentMark } from '../common';
import { PromoteAction } from './PromoteAction';
import { StageCardProps } from './props';
import { StageFlags } from './StageFlags';
import { StageStateLines } from './StageStateLines';
import { StageVersion } from './StageVersion';
import graphStyles from './StageGraph.module.css';
import styles from './StageCard.module.css';

/** Summary of a stage: current version, status and next action. */
export function StageCard(props: StageCardProps) {
  const { stage, live, selected, decisions, onOpen } = props;
  const t = useTexts();
  const id = useId();
  const decision = selected
    ? decisions.byStage.get(stage.name)
    : stage.suggestion;
  const runsIt = stage.current.some(current => current.freight === selected);

  return (
    <Box
      as="article"
      bg="neutral"
      aria-labelledby={id}
      className={styles.card}
      data-stage={stage.name}
      data-testid={`stage-${stage.name}`}
      data-runs-it={runsIt || undefined}
      data-verdict={selected && !runsIt ? decision?.verdict : undefined}
      data-warned={decision?.warnings ? true : undefined}
    >
      <div className={styles.head}>
        <Text
          as="h3"
          id={id}
          variant="body-large"
          weight="bold"
          className={styles.name}
          title={stage.description}
        >
          {stage.name}
        </Text>
        {stage.environment && (
          <EnvironmentMark environment={stage.environment} />
        )}
        <Button
          size="small"
          variant="tertiary"
          className={styles.details}
          aria-label={t('graph.detailsOf', { stage: stage.name })}
          onPress={() => onOpen(stage.name, 'now')}
        >
          {t('graph.details')}
        </Button>
      </div>
      <span className={graphStyles.after}>
        {stage.upstreams.length > 0
          ? t('graph.after', { stages: stage.upstreams.join(', ') })
          : t('graph.first')}
      </span>
      <StageVersion stage={stage} freightById={live.freightById} />
      <StageStateLines stage={stage} freightById={live.freightById} />
      <StageFlags stage={stage} />
      <PromoteAction
        stage={stage}
        decision={decision}
        checking={selected !== undefined && decisions.loading}
        chosen={selected !== undefined}
        freightById={live.freightById}
        onPromote={props.onPromote}
        onRollback={props.onRollback}
        onWhy={() => onOpen(stage.name, 'why')}
      />
    </Box>
  );
}
