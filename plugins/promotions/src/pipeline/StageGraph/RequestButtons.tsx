import { Button, ButtonLink } from '@backstage/ui';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  ActionKind,
  findingsOf,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { snapshotOf } from '../../model/stageSnapshot';
import { useRunHref } from '../../navigation/useRunHref';
import {
  ConfirmRequestButton,
  DeclineButton,
  WithdrawButton,
} from '../../promotion/Requests';
import { useTexts } from '../../texts/useTexts';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** The buttons of a request's findings that the user may press. */
export function RequestButtons(
  props: Pick<CardPartProps, 'stage' | 'onDraft' | 'onChanged'> & {
    promotion: Promotion;
  },
) {
  const t = useTexts();
  const { stage, promotion, onChanged } = props;
  const href = useRunHref()(promotion.id);
  const may: Partial<Record<ActionKind, boolean>> = {
    override: stage.permissions.override,
    decline: stage.permissions.override,
    confirm: stage.permissions.promote,
    withdraw: stage.permissions.abort,
  };
  const offered = findingsOf(stage)
    .filter(({ promotionId }) => promotionId === promotion.id)
    .flatMap(({ actions }) => actions.map(({ kind }) => kind))
    .filter(kind => may[kind]);
  const [freight, ...others] = promotion.freight;
  const override = () =>
    props.onDraft({
      stage: stage.name,
      freight,
      with: others.length > 0 ? others : undefined,
      isRollback: isRollbackPromotion(promotion),
      breakGlass: true,
      reason:
        promotion.reason ?? t('inbox.overrideReason', { stage: stage.name }),
      ...snapshotOf(stage),
    });
  const button = { promotion, size: 'small' as const, onDone: onChanged };
  return offered.length > 0 ? (
    <div className={styles.actions}>
      {offered.includes('override') && (
        <Button size="small" onPress={override}>
          {t('request.override')}
        </Button>
      )}
      {offered.includes('decline') && <DeclineButton {...button} />}
      {offered.includes('confirm') &&
        // The card has no room for the changes of a plan.
        (promotion.request?.outdatedBy === 'plan' ? (
          <ButtonLink size="small" variant="secondary" href={href}>
            {t('request.confirm')}
          </ButtonLink>
        ) : (
          <ConfirmRequestButton {...button} />
        ))}
      {offered.includes('withdraw') && <WithdrawButton {...button} />}
    </div>
  ) : null;
}
