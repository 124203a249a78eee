import { useApi } from '@backstage/core-plugin-api';
import { ButtonLink } from '@backstage/ui';
import {
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  isRollbackPromotion,
  needsOverride,
  unfinishedRollback,
  StageAction,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionDraft } from '../../promotion/PromoteDialog/useActionDraft';
import { usePermittedActions } from '../../promotion/PromoteDialog/usePermittedActions';
import { useTexts } from '../../texts/useTexts';
import { jointRequirements } from '../../model/freightSets';
import { canBreakGlass } from '../../model/overrides';
import { ActionError, StatusBadge } from '../../ui';
import { AbortButton } from '../../promotion/PromotionPage/AbortButton';
import { RetryButton } from '../../promotion/Retry';
import { ActionButton } from './ActionButton';
import { Contacts } from './Contacts';
import { CardPartProps } from './props';
import { RequirementProgress, RequirementTitle } from './RequirementLabels';
import styles from './StageCard.module.css';

type Props = Pick<
  CardPartProps,
  'board' | 'stage' | 'live' | 'nameOf' | 'onDraft' | 'onChanged'
> & { isCompact?: boolean };

const BUTTONS = {
  rollBack: 'rollback',
  keep: 'keep',
  restore: 'restore',
  promoteAgain: 'again',
  verifyAgain: 'verifyAgain',
  rerunTasks: 'rerunTasks',
} as const;

/** The way out of a stage's situation, or who can take it. */
export function SituationActions(
  props: Props & {
    actions: StageAction[];
    /** Whether the pending rollback is listed below, with its requirements. */
    isRequestListed?: boolean;
  },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { stage, nameOf, actions, isCompact, isRequestListed } = props;
  const { run, lastPromotion, rollback } = stage;
  const draftOf = useActionDraft(stage, nameOf);
  const rerun = useAction();

  const { permitted, primary, deadEnd } = usePermittedActions(
    props.board.pipeline.id,
    stage,
    actions,
  );
  const press = async (action: StageAction) => {
    const { kind } = action;
    if (run && (kind === 'verifyAgain' || kind === 'rerunTasks')) {
      const phase = kind === 'verifyAgain' ? 'verification' : 'promotionTasks';
      await rerun.run(() => api.rerun(run.id, { phase }));
      props.onChanged();
    } else {
      props.onDraft(draftOf(action));
    }
  };
  const button = (action: StageAction) => {
    const { kind, freight, url } = action;
    const variant = action === primary ? 'primary' : 'secondary';
    if (kind === 'abort') {
      return (
        stage.promotion && (
          <AbortButton
            key={kind}
            size="small"
            promotionId={stage.promotion.id}
            isRollback={isRollbackPromotion(stage.promotion)}
            onAborted={props.onChanged}
          />
        )
      );
    }
    if (kind === 'merge') {
      return (
        <ButtonLink
          key={kind}
          size="small"
          variant={variant}
          href={url}
          target="_blank"
        >
          {t('action.merge')}
        </ButtonLink>
      );
    }
    return kind === 'retry' ? (
      lastPromotion && (
        <RetryButton
          key={lastPromotion.id}
          promotion={lastPromotion}
          knownFreight={props.live.freight}
          variant={variant}
          isLazy={isCompact}
          onRetried={props.onChanged}
        />
      )
    ) : (
      <ActionButton
        key={kind}
        kind={BUTTONS[kind]}
        freight={freight.map(nameOf).join(', ')}
        stage={stage.name}
        isSecondary={action !== primary}
        onPress={() => press(action)}
      />
    );
  };
  const obstacle =
    deadEnd ?? (actions.some(({ kind }) => kind === 'rollBack') && rollback);
  const blocked = !(isRequestListed && obstacle === rollback) && obstacle;
  return (isRequestListed ? permitted : actions).length > 0 ? (
    <div className={styles.part} data-testid="situation-actions">
      <div className={styles.actions}>{permitted.map(button)}</div>
      {blocked && <Obstacle {...props} decision={blocked} />}
      {permitted.length === 0 && !unfinishedRollback(stage) && (
        <p className={styles.secondary}>
          {t('action.needsPermission', { stage: stage.name })}
          <Contacts who={stage.contacts?.promote} plain={isCompact} />
        </p>
      )}
      <ActionError error={rerun.error} title={t('stageCard.actionFailed')} />
    </div>
  ) : null;
}

/** Names the requirement that blocks an action, and how to override it. */
function Obstacle(props: Props & { decision: Decision }) {
  const { decision } = props;
  const open = jointRequirements(decision).filter(isOpen);
  const requirement = open.find(({ kind }) => kind !== 'approval') ?? open[0];
  return requirement ? (
    <p className={styles.secondary}>
      <StatusBadge tone="waiting" plain>
        <RequirementTitle decision={decision} requirement={requirement} />{' '}
        <RequirementProgress decision={decision} requirement={requirement} />
      </StatusBadge>
      <OverrideAdvice {...props} />
    </p>
  ) : null;
}

/** Says who can override the requirements of a decision. */
export function OverrideAdvice(props: Props & { decision: Decision }) {
  const t = useTexts();
  const { stage, decision } = props;
  const advice = overrideAdvice(stage, decision);
  return advice ? (
    <span className={styles.block}>
      {t(`action.${advice}`)}
      {advice === 'overrideRequested' && (
        <Contacts who={stage.contacts?.override} plain={props.isCompact} />
      )}
    </span>
  ) : null;
}

function overrideAdvice(stage: BoardStage, decision: Decision) {
  const { promote, override } = stage.permissions;
  if (override && canBreakGlass(decision)) {
    return 'mayOverride';
  }
  if (!needsOverride(decision)) {
    return undefined;
  }
  if (unfinishedRollback(stage)) {
    return 'overrideRequested';
  }
  return promote ? 'needsOverride' : undefined;
}
