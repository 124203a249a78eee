import { useApi } from '@backstage/core-plugin-api';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton } from '../../ui';

/** Withdraws a request. It fails if another user has let it start meanwhile. */
export function WithdrawButton(props: {
  promotion: Promotion;
  size?: 'small';
  onDone(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { id, pipelineId, stage, request } = props.promotion;
  return (
    <ConfirmButton
      size={props.size}
      label={t('request.withdraw')}
      title={t('request.withdrawTitle')}
      help={t('request.withdrawHelp')}
      keep={t('request.keep')}
      confirm={t('request.withdrawConfirm')}
      failed={t('request.withdrawFailed')}
      act={async () => {
        // A backend before 1.2 reports no state, and can only abort.
        await ((request && api.withdrawRequest?.(id)) ??
          api.abortPromotion(id));
        track('abort', { pipelineId, stage });
      }}
      onDone={props.onDone}
    />
  );
}
