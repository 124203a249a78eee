import LinearProgress from '@material-ui/core/LinearProgress';
import {
  isInGroup,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { usePromotion } from '../../promotion/PromotionPage/usePromotion';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { stepProgress } from '../../promotion/Steps/stepProgress';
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

/** Shows the running promotion, or the last one if it did not succeed. */
export function PromotionStatus(
  props: Pick<CardPartProps, 'stage' | 'live' | 'nameOf' | 'isCompact'> & {
    /** Whether the finding is shown elsewhere, so that only the progress is left. */
    isBrief?: boolean;
  },
) {
  const t = useTexts();
  const label = useFindingLabel();
  const { stage, nameOf, isCompact, isBrief } = props;
  const finding = cardFindings(stage).promotion;
  const promotion = finding && promotionOf(stage, finding);
  const { tone, freight = [] } = finding ?? {};
  const isWorking = finding !== undefined && isInGroup(finding, 'promotion');
  const { data } = usePromotion(
    promotion?.id ?? '',
    !isCompact && (isWorking || (tone === 'danger' && !stage.promotion)),
  );
  if (!finding || !promotion) {
    return null;
  }
  const { steps = [], passedOver = [] } = data?.id === promotion.id ? data : {};
  const progress = stepProgress(steps);
  const failed = steps.find(
    ({ id, state }) =>
      (state === 'Failed' || state === 'Errored') && !passedOver.includes(id),
  );
  const step = isWorking
    ? progress?.step
    : failed && { index: steps.indexOf(failed) + 1, name: failed.name };
  const position = { index: `${step?.index}`, number: `${steps.length}` };
  return (
    <div className={cardStyles.part} data-testid="promotion-status">
      {!isBrief && (
        <VersionHeading
          {...props}
          label={
            isRollbackPromotion(promotion)
              ? t('stageCard.rollbackTo')
              : undefined
          }
          ids={freight}
        >
          <StatusBadge tone={finding.tone}>{label(finding)}</StatusBadge>
        </VersionHeading>
      )}
      {isWorking && !isCompact && (
        <LinearProgress
          className={styles.progress}
          aria-label={t('graph.progress', { stage: stage.name })}
          variant={progress ? 'determinate' : 'indeterminate'}
          value={progress && (100 * progress.done) / progress.count}
        />
      )}
      {!isWorking && !isBrief && (
        <FindingMessage {...props} finding={finding} />
      )}
      {isWorking && !isCompact && !isBrief && finding.cause.message && (
        <Message text={finding.cause.message} tone={finding.tone} />
      )}
      <div className={cardStyles.inline}>
        {step && (
          <span className={cardStyles.secondary}>
            {step.name
              ? t('graph.step', { ...position, name: step.name })
              : t('graph.stepNumber', position)}
          </span>
        )}
        {promotion.finishedAt && !isBrief && (
          <span className={cardStyles.secondary}>
            <RelativeTime at={promotion.finishedAt} />
          </span>
        )}
        {!isBrief && <StageLinks stage={stage} links={finding.links ?? []} />}
        <LogLink
          promotionId={promotion.id}
          freight={freight.map(nameOf).join(', ')}
          stage={stage.name}
        />
      </div>
    </div>
  );
}
