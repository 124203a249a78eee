import { useApi } from '@backstage/core-plugin-api';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton } from '../../ui';

/** Confirms a rollback that is outdated because its stage has recovered. */
export function ConfirmRequestButton(props: {
  promotion: Promotion;
  onDone(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { id, stage } = props.promotion;
  return (
    <ConfirmButton
      size="small"
      variant="primary"
      label={t('request.confirm')}
      title={t('request.confirmTitle', { stage })}
      help={t('request.confirmHelp', { stage })}
      keep={t('dialog.cancel')}
      confirm={t('request.confirmRollback')}
      failed={t('request.confirmFailed')}
      act={async () => api.confirmRequest?.(id)}
      onDone={props.onDone}
    />
  );
}
