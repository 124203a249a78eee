import { Box } from '@backstage/ui';
import { useAction } from '../../data/useAction';
import { useTexts } from '../../texts/useTexts';
import { ActionError, EnvironmentMark, useVersionIn } from '../../ui';
import { CurrentVersion } from './CurrentVersion';
import { HelpLink } from './HelpLink';
import { Incident } from './Incident';
import { StageCardProps } from './props';
import { StageMenu } from './StageMenu';
import { Upcoming } from './Upcoming';
import { cardFindings } from '../board/cardFindings';
import { hasIncident } from '../board/incident';
import { nextOffer } from '../board/nextOffer';
import graphStyles from './StageGraph.module.css';
import styles from './StageCard.module.css';
import { TrainLine } from './TrainLine';

/** Shows what runs in a stage and its health, then what is next and why not. */
export function StageCard(props: StageCardProps) {
  const { stage, live, selected, decisions, onOpen } = props;
  const t = useTexts();
  const menuAction = useAction();
  const part = { ...props, nameOf: useVersionIn(stage, live.freightById) };
  const isIncident = hasIncident(stage);
  const offer = nextOffer({
    stage,
    freightById: live.freightById,
    selection: selected
      ? {
          decision: decisions.byStage.get(stage.name),
          checking: decisions.loading,
        }
      : undefined,
  });
  const LowerHalf = isIncident ? Incident : Upcoming;
  const runsIt = stage.serving?.freight.some(id => id === selected);

  return (
    <Box
      as="article"
      bg="neutral"
      aria-label={stage.name}
      className={styles.card}
      data-stage={stage.name}
      data-testid={`stage-${stage.name}`}
      data-runs-it={runsIt || undefined}
      data-health={cardFindings(stage).health.tone}
    >
      <div className={styles.head}>
        <h3 aria-label={stage.name} className={styles.name}>
          <button
            type="button"
            aria-label={t('graph.detailsOf', { stage: stage.name })}
            title={stage.description}
            onClick={() => onOpen(stage.name, 'now')}
          >
            {stage.name}
          </button>
        </h3>
        {stage.environment && (
          <EnvironmentMark environment={stage.environment} showColor />
        )}
        {!isIncident && <HelpLink {...props} isIcon />}
        <StageMenu {...part} action={menuAction} />
      </div>
      <span className={graphStyles.after}>
        {stage.upstreams.length > 0
          ? t('graph.after', { stages: stage.upstreams.join(', ') })
          : t('graph.first')}
      </span>
      <ActionError
        error={menuAction.error}
        title={t('stageCard.actionFailed')}
      />
      <CurrentVersion {...part} />
      <LowerHalf {...part} offer={offer} />
      {stage.train && live.board && (
        <TrainLine train={stage.train} pipelineId={live.board.pipeline.id} />
      )}
    </Box>
  );
}
