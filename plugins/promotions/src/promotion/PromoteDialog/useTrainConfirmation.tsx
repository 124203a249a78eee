import { useState } from 'react';
import { Checkbox } from '@backstage/ui';
import { isSameFreight } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { draftFreightIds, DraftDialogProps } from './props';

/**
 * Asks the user to confirm another version than that of the stage's train.
 *
 * @param isExempt - set for a rollback, and for an action that requests no promotion
 */
export function useTrainConfirmation(
  props: DraftDialogProps,
  isExempt: boolean,
) {
  const t = useTexts();
  const { train, name: stage } = props.stage;
  const [isConfirmed, setConfirmed] = useState(false);
  const isOutside =
    train && !isExempt && !isSameFreight(train.freight, draftFreightIds(props));
  return {
    /**
     * The request's `outsideTrain` field. It is set even before the user
     * confirms, so that the preview shows what the confirmed promotion would
     * do.
     */
    outsideTrain: isOutside ? (true as const) : undefined,
    isUnconfirmed: Boolean(isOutside) && !isConfirmed,
    checkbox: isOutside && (
      <Checkbox isSelected={isConfirmed} onChange={setConfirmed}>
        {t('train.outside', { stage, title: train.title })}
      </Checkbox>
    ),
  };
}
