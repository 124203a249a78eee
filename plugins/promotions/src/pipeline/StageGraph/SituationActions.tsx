import { useApi } from '@backstage/core-plugin-api';
import { ButtonLink } from '@backstage/ui';
import { Decision } from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  isRollbackPromotion,
  StageAction,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionDraft } from '../../promotion/PromoteDialog/useActionDraft';
import { useTexts } from '../../texts/useTexts';
import { jointRequirements } from '../../model/freightSets';
import {
  canBreakGlass,
  mayRollBack,
  needsOverride,
} from '../../model/overrides';
import { ActionError, StatusBadge } from '../../ui';
import { AbortButton } from '../../promotion/PromotionPage/AbortButton';
import { RetryButton } from '../../promotion/Retry';
import { ActionButton } from './ActionButton';
import { EnvironmentOwners } from './EnvironmentOwners';
import { CardPartProps } from './props';
import { RequirementProgress, RequirementTitle } from './RequirementLabels';
import styles from './StageCard.module.css';

type Props = Pick<
  CardPartProps,
  'stage' | 'live' | 'nameOf' | 'onDraft' | 'onChanged'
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
export function SituationActions(props: Props & { actions: StageAction[] }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { stage, nameOf, actions, isCompact } = props;
  const { run, lastPromotion, rollback, permissions } = stage;
  const draftOf = useActionDraft(stage, nameOf);
  const rerun = useAction();

  const permitted = actions.filter(({ kind }) =>
    kind === 'rollBack'
      ? mayRollBack(stage)
      : kind === 'merge' || permissions[kind === 'abort' ? kind : 'promote'],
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
  const button = (action: StageAction, index: number) => {
    const { kind, freight, url } = action;
    const variant = index > 0 ? 'secondary' : 'primary';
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
        isSecondary={index > 0}
        onPress={() => press(action)}
      />
    );
  };
  const blocked =
    actions.some(({ kind }) => kind === 'rollBack') &&
    rollback?.verdict !== 'Eligible' &&
    rollback;
  return actions.length > 0 ? (
    <div className={styles.part} data-testid="situation-actions">
      <div className={styles.actions}>{permitted.map(button)}</div>
      {blocked && <RollbackObstacle {...props} decision={blocked} />}
      {permitted.length === 0 && (
        <p className={styles.secondary}>
          {t('action.needsPermission', { stage: stage.name })}
          <EnvironmentOwners stage={stage} plain={isCompact} />
        </p>
      )}
      <ActionError error={rerun.error} title={t('stageCard.actionFailed')} />
    </div>
  ) : null;
}

/** Names the rule that a rollback does not meet, and who can override it. */
function RollbackObstacle(props: Props & { decision: Decision }) {
  const t = useTexts();
  const { stage, decision } = props;
  const open = jointRequirements(decision).filter(isOpen);
  const requirement = open.find(({ kind }) => kind !== 'approval') ?? open[0];
  const { promote, override } = stage.permissions;
  const needsHelp = promote && !override && needsOverride(decision);
  return requirement ? (
    <p className={styles.secondary}>
      <StatusBadge tone="waiting" plain>
        <RequirementTitle decision={decision} requirement={requirement} />{' '}
        <RequirementProgress decision={decision} requirement={requirement} />
      </StatusBadge>
      {(needsHelp || (override && canBreakGlass(decision))) && (
        <span className={styles.block}>
          {t(override ? 'action.mayOverride' : 'action.needsOverride')}
          {needsHelp && (
            <EnvironmentOwners stage={stage} plain={props.isCompact} />
          )}
        </span>
      )}
    </p>
  ) : null;
}
