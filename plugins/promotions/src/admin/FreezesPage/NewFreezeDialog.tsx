import { useApi } from '@backstage/core-plugin-api';
import { Freeze } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useTexts } from '../../texts/useTexts';
import { createFreeze, FreezeDraft } from './createFreeze';
import { FormDialog } from '../Form';
import { FreezeFields } from './FreezeFields';

/** Creates a freeze with one window. Multiple windows require the API. */
export function NewFreezeDialog(props: {
  /** Initial selection. */
  entityRefs?: string[];
  environments?: string[];
  onClose(): void;
  onCreated(freeze: Freeze): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { entityRefs = [], environments = [] } = props;
  const selected = Object.entries({ entityRefs, environments }).filter(
    ([, values]) => values.length > 0,
  );
  return (
    <FormDialog<FreezeDraft>
      title={t('newFreeze.title')}
      labels={{
        submit: t('newFreeze.create'),
        cancel: t('newFreeze.cancel'),
        failed: t('newFreeze.failed'),
      }}
      initial={{
        title: '',
        reason: '',
        windows: [{}],
        ...(selected.length > 0 && { selection: Object.fromEntries(selected) }),
      }}
      onSubmit={async draft => {
        const freeze = await createFreeze(api, draft, new Date());
        track('freeze');
        props.onCreated(freeze);
      }}
      onClose={props.onClose}
    >
      {freeze => <FreezeFields field={freeze} />}
    </FormDialog>
  );
}
