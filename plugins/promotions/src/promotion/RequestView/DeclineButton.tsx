import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { TextField } from '@backstage/ui';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton } from '../../ui';

/** Declines the override that a request asks for. */
export function DeclineButton(props: {
  promotion: Promotion;
  names: { freight: string; stage: string };
  onDone(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const [comment, setComment] = useState('');
  const { id } = props.promotion;
  return (
    <ConfirmButton
      size="small"
      label={t('request.decline')}
      title={t('request.declineTitle', props.names)}
      help={t('request.declineHelp')}
      keep={t('dialog.cancel')}
      confirm={t('request.declineConfirm')}
      failed={t('request.declineFailed')}
      act={() =>
        api.declineRequest(id, { comment: comment.trim() || undefined })
      }
      onDone={props.onDone}
    >
      <TextField
        label={t('request.comment')}
        value={comment}
        onChange={setComment}
      />
    </ConfirmButton>
  );
}
