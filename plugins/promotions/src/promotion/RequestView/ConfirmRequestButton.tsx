import { useApi } from '@backstage/core-plugin-api';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton } from '../../ui';

const CONFIRM = {
  label: 'request.confirm',
  title: 'request.confirmTitle',
  help: 'request.confirmHelp',
  confirm: 'request.confirmRollback',
} as const;

const START = {
  label: 'request.start',
  title: 'request.startTitle',
  help: 'request.startHelp',
  confirm: 'request.startNow',
} as const;

/** Confirms a rollback that is outdated because its stage has recovered, or starts or continues the promotion of a version that fails in an earlier stage. */
export function ConfirmRequestButton(props: {
  promotion: Promotion;
  onDone(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { id, stage, phase, request } = props.promotion;
  const keys = request?.awaitsUpstream || phase === 'Running' ? START : CONFIRM;
  return (
    <ConfirmButton
      size="small"
      variant="primary"
      label={t(keys.label)}
      title={t(keys.title, { stage })}
      help={t(keys.help, { stage })}
      keep={t('dialog.cancel')}
      confirm={t(keys.confirm)}
      failed={t('request.confirmFailed')}
      act={() => api.confirmRequest(id)}
      onDone={props.onDone}
    />
  );
}
