import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button, Select, TextField } from '@backstage/ui';
import { apiLimits } from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { useEnvironmentTitle } from '../data/environmentTitles';
import { newIdempotencyKey } from '../data/idempotencyKey';
import { useAction } from '../data/useAction';
import { useTexts } from '../texts/useTexts';
import { ActionError, Dialog, Hint, LoadState, Notice } from '../ui';
import { PlanRows } from './PlanRows';
import { useOpenTrain } from './useOpenTrain';
import { TrainScope, useTrainDraft } from './useTrainDraft';
import shared from '../ui/shared.module.css';
import styles from './trains.module.css';

interface Props {
  scope: TrainScope;
  /** The destinations to choose from, in order. */
  environments: string[];
  /** Optional. Defaults to the last. */
  environment?: string;
  onClose(): void;
}

/** Previews a train, and requests it. */
export function NewTrainDialog(props: Props) {
  const [environment, setEnvironment] = useState(
    props.environment ?? props.environments.at(-1) ?? '',
  );
  // The choices for one destination do not apply to another.
  return (
    <Draft
      key={environment}
      {...props}
      environment={environment}
      onEnvironment={setEnvironment}
    />
  );
}

function Draft({
  scope,
  environment,
  environments,
  onEnvironment,
  onClose,
}: Props & { environment: string; onEnvironment(name: string): void }) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const titleOf = useEnvironmentTitle();
  const openTrain = useOpenTrain();
  const draft = useTrainDraft(scope, environment);
  const { busy, error, run } = useAction();
  const [idempotencyKey, setIdempotencyKey] = useState(newIdempotencyKey);
  const [title, setTitle] = useState<string>();
  const [reason, setReason] = useState('');
  const { data: plan, refresh } = draft.preview;
  const { rows = [], existing } = plan ?? {};
  const count = rows.filter(it => it.status === 'member').length;
  const isUnresolved = rows.some(
    it => it.status === 'refused' || it.status === 'needsChoice',
  );

  const submit = async () => {
    const request = {
      ...draft.request,
      title: title?.trim() || undefined,
      reason: reason.trim() || undefined,
      digest: plan?.digest,
    };
    if (
      !(await run(async () =>
        openTrain((await api.createTrain(request, { idempotencyKey })).id),
      ))
    ) {
      // Use a new idempotency key, because the old one would return the refused
      // train again. If the train was created and only the response was lost,
      // the refreshed preview finds it.
      setIdempotencyKey(newIdempotencyKey());
      refresh();
    }
  };
  return (
    <Dialog
      title={t('train.compose.title')}
      width={920}
      busy={busy}
      isDismissable={false}
      onClose={onClose}
      closeLabel={t('train.cancel')}
      actions={
        existing ? (
          <Button onPress={() => openTrain(existing)}>
            {t('train.compose.open')}
          </Button>
        ) : (
          <Button
            isPending={busy}
            isDisabled={!draft.isCurrent || isUnresolved || count === 0}
            onPress={submit}
          >
            {t('train.compose.submit', { number: String(count) })}
          </Button>
        )
      }
    >
      <div className={shared.stack}>
        <Hint>{t('train.compose.help')}</Hint>
        <div className={styles.fields}>
          <Select
            label={t('train.compose.destination')}
            value={environment}
            onChange={name => onEnvironment(String(name))}
            options={environments.map(value => ({
              value,
              label: titleOf(value),
            }))}
          />
          <TextField
            label={t('train.compose.name')}
            value={title ?? plan?.title ?? ''}
            onChange={setTitle}
            maxLength={apiLimits.title}
          />
          <TextField
            label={t('train.reason')}
            value={reason}
            onChange={setReason}
            maxLength={apiLimits.reason}
          />
        </div>
        <LoadState of={draft.preview} heights={[40, 40, 40]} />
        {(existing || isUnresolved) && (
          <Notice tone={existing ? 'info' : 'warning'}>
            {t(
              existing ? 'train.compose.existing' : 'train.compose.unresolved',
            )}
          </Notice>
        )}
        {plan && <PlanRows rows={rows} draft={draft} />}
        <ActionError
          error={error ?? (plan && draft.preview.error)}
          title={t('train.failed')}
        />
      </div>
    </Dialog>
  );
}
