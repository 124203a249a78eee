import {
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  isOpen,
  isRollbackPromotion,
  needsOverride,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { jointRequirements } from '../../model/freightSets';
import { canBreakGlass } from '../../model/overrides';
import { StatusBadge } from '../../ui';
import { Contacts } from './Contacts';
import { CardPartProps } from './props';
import { RequirementProgress, RequirementTitle } from './RequirementLabels';
import { ButtonAction, buttonActions } from '../../model/findings';
import {
  FindingButton,
  usePermittedActions,
} from '../../promotion/FindingActions';
import styles from './StageCard.module.css';

type Props = Pick<
  CardPartProps,
  'board' | 'stage' | 'live' | 'nameOf' | 'onDraft' | 'onChanged'
> & { isCompact?: boolean };

/** The buttons of a stage's findings, or who can use them. */
export function CardActions(
  props: Props & {
    /** Whether the pending rollback is listed below, with its requirements. */
    isRequestListed?: boolean;
    /** Optional. Defaults to those of all findings. */
    actions?: ButtonAction[];
  },
) {
  const t = useTexts();
  const { board, stage, isCompact, isRequestListed } = props;
  const { rollback } = stage;
  const { actions = buttonActions(stage) } = props;
  const { permitted, primary, deadEnd } = usePermittedActions(
    board.pipeline.id,
    stage,
    actions,
  );
  const obstacle =
    deadEnd ?? (actions.some(({ kind }) => kind === 'rollBack') && rollback);
  const blocked = !(isRequestListed && obstacle === rollback) && obstacle;
  // Decides whether to list who can promote instead of the user. `resume` and
  // `allowMerge` do not count, because the finding of a pause already names who
  // can end it.
  const isPromotion = ({ button }: ButtonAction) =>
    button !== 'resume' && button !== 'allowMerge';
  const isForbidden =
    actions.some(isPromotion) &&
    !permitted.some(isPromotion) &&
    !isRequestListed;
  return permitted.length > 0 || isForbidden ? (
    <div className={styles.part} data-testid="situation-actions">
      <div className={styles.actions}>
        {permitted.map(action => (
          <FindingButton
            key={`${action.button} ${action.freight} ${action.promotionId}`}
            {...props}
            pipelineId={board.pipeline.id}
            action={action}
            isPrimary={action === primary}
            knownFreight={props.live.freight}
            isLazy={isCompact}
          />
        ))}
      </div>
      {blocked && <Obstacle {...props} decision={blocked} />}
      {isForbidden && !isRollingBack(stage) && (
        <p className={styles.secondary}>
          {t('action.needsPermission', { stage: stage.name })}
          <Contacts who={stage.contacts?.promote} plain={isCompact} />
        </p>
      )}
    </div>
  ) : null;
}

function isRollingBack({ promotion, queue }: BoardStage): boolean {
  return [promotion, ...queue.filter(isLiveRequest)].some(isRollbackPromotion);
}

/** Names the requirement that blocks an action, and how to override it. */
export function Obstacle(props: {
  stage: BoardStage;
  decision: Decision;
  isBrief?: boolean;
}) {
  const t = useTexts();
  const { stage, decision } = props;
  const advice = !props.isBrief && overrideAdvice(stage, decision);
  const open = jointRequirements(decision).filter(isOpen);
  const requirement = open.find(({ kind }) => kind !== 'approval') ?? open[0];
  return requirement ? (
    <p className={styles.secondary}>
      <StatusBadge tone="waiting" plain>
        <RequirementTitle decision={decision} requirement={requirement} />{' '}
        <RequirementProgress decision={decision} requirement={requirement} />
      </StatusBadge>
      {advice && <span className={styles.block}>{t(`action.${advice}`)}</span>}
    </p>
  ) : null;
}

function overrideAdvice(stage: BoardStage, decision: Decision) {
  const { promote, override } = stage.permissions;
  if (override && canBreakGlass(decision)) {
    return 'mayOverride';
  }
  return promote && needsOverride(decision) ? 'needsOverride' : undefined;
}
