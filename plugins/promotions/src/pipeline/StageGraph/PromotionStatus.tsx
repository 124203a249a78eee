import LinearProgress from '@material-ui/core/LinearProgress';
import {
  Finding,
  Promotion,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isInGroup,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { usePromotion } from '../../promotion/PromotionPage/usePromotion';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { StepProgress, stepProgress } from '../../promotion/Steps/stepProgress';
import { RelativeTime, StatusBadge } from '../../ui';
import { LogLink } from './LogLink';
import { Message } from './Message';
import { CardPartProps } from './props';
import { StageLinks } from './StageLinks';
import { VersionHeading } from './VersionHeading';
import { promotionOf } from '../../model/findings';
import { cardFindings } from '../board/cardFindings';
import { FindingMessage } from './Findings';
import cardStyles from './StageCard.module.css';
import styles from './PromotionStatus.module.css';

type Props = Pick<CardPartProps, 'stage' | 'live' | 'nameOf' | 'isCompact'> & {
  /** Whether the finding is shown elsewhere, so that only the progress is left. */
  isBrief?: boolean;
};

type StatusProps = Props & { finding: Finding; promotion: Promotion };

/** Shows the running promotion, or the last one if it did not succeed. */
export function PromotionStatus(props: Props) {
  const finding = cardFindings(props.stage).promotion;
  const promotion = finding && promotionOf(props.stage, finding);
  return finding && promotion ? (
    <Status {...props} finding={finding} promotion={promotion} />
  ) : null;
}

function Status(props: StatusProps) {
  const { stage, nameOf, isCompact, isBrief, finding, promotion } = props;
  const isWorking = isInGroup(finding, 'promotion');
  const hasFailed = finding.tone === 'danger' && !stage.promotion;
  const { data } = usePromotion(
    promotion.id,
    !isCompact && (isWorking || hasFailed),
  );
  const { steps = [], passedOver = [] } = data?.id === promotion.id ? data : {};
  const progress = stepProgress(steps);
  return (
    <div className={cardStyles.part} data-testid="promotion-status">
      {!isBrief && <Heading {...props} />}
      {isWorking && !isCompact && <Progress {...props} progress={progress} />}
      {!isWorking && !isBrief && <FindingMessage {...props} />}
      <div className={cardStyles.inline}>
        <StepPosition
          step={isWorking ? progress?.step : findFailedStep(steps, passedOver)}
          count={steps.length}
        />
        {!isBrief && <FinishTimeAndLinks {...props} />}
        <LogLink
          promotionId={promotion.id}
          freight={finding.freight.map(nameOf).join(', ')}
          stage={stage.name}
        />
      </div>
    </div>
  );
}

function Heading(props: StatusProps) {
  const t = useTexts();
  const label = useFindingLabel();
  const { finding, promotion } = props;
  return (
    <VersionHeading
      {...props}
      label={
        isRollbackPromotion(promotion) ? t('stageCard.rollbackTo') : undefined
      }
      ids={finding.freight}
    >
      <StatusBadge tone={finding.tone}>{label(finding)}</StatusBadge>
    </VersionHeading>
  );
}

/** Shows the progress bar, and what the promotion is doing. */
function Progress(props: StatusProps & { progress?: StepProgress }) {
  const t = useTexts();
  const { stage, finding, progress, isBrief } = props;
  return (
    <>
      <LinearProgress
        className={styles.progress}
        aria-label={t('graph.progress', { stage: stage.name })}
        variant={progress ? 'determinate' : 'indeterminate'}
        value={progress && (100 * progress.done) / progress.count}
      />
      {!isBrief && finding.cause.message && (
        <Message text={finding.cause.message} tone={finding.tone} />
      )}
    </>
  );
}

function StepPosition(props: { step: StepProgress['step']; count: number }) {
  const t = useTexts();
  const { step, count } = props;
  if (!step) {
    return null;
  }
  const position = { index: `${step.index}`, number: `${count}` };
  return (
    <span className={cardStyles.secondary}>
      {step.name
        ? t('graph.step', { ...position, name: step.name })
        : t('graph.stepNumber', position)}
    </span>
  );
}

function FinishTimeAndLinks({ stage, finding, promotion }: StatusProps) {
  return (
    <>
      {promotion.finishedAt && (
        <span className={cardStyles.secondary}>
          <RelativeTime at={promotion.finishedAt} />
        </span>
      )}
      <StageLinks stage={stage} links={finding.links ?? []} />
    </>
  );
}

/** Finds the step that failed the promotion, and not one that was allowed to fail. */
function findFailedStep(steps: StepRecord[], passedOver: StepRecord['id'][]) {
  const index = steps.findIndex(
    ({ id, state }) =>
      (state === 'Failed' || state === 'Errored') && !passedOver.includes(id),
  );
  return index < 0 ? undefined : { index: index + 1, name: steps[index].name };
}
