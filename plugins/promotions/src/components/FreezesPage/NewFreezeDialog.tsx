import { FormEvent, useId, useState } from 'react';
import {
  Button,
  DialogBody,
  DialogFooter,
  DialogHeader,
  TextField,
} from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { Freeze } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../hooks/useAction';
import { useTexts } from '../../hooks/useTexts';
import {
  FreezeFields,
  FreezeFormError,
  freezeRequest,
  freezeScope,
} from '../../lib/freezeRequest';
import { localTimeZone } from '../../lib/localTime';
import { ActionError, Dialog } from '../common';
import { FreezePreview } from './FreezePreview';
import { ScopeFields } from './ScopeFields';
import { WindowFields } from './WindowFields';
import styles from './NewFreeze.module.css';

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
  const formId = useId();
  const { busy, error, run } = useAction();
  const [errors, setErrors] = useState<FreezeFormError[]>([]);
  const [fields, setFields] = useState<FreezeFields>(() => ({
    name: '',
    reason: '',
    entityRefs: props.entityRefs ?? [],
    owners: [],
    environments: props.environments ?? [],
    stages: '*',
    labels: '',
    kind: 'absolute',
    from: '',
    to: '',
    schedule: '',
    duration: '',
    timeZone: localTimeZone(),
  }));
  const change = (changes: Partial<FreezeFields>) => {
    setFields(previous => ({ ...previous, ...changes }));
    setErrors([]);
  };
  const text = (key: 'name' | 'reason') => ({
    value: fields[key],
    onChange: (value: string) => change({ [key]: value }),
  });

  const submit = async (event: FormEvent) => {
    event.preventDefault();
    const read = freezeRequest(fields, new Date());
    if ('errors' in read) {
      setErrors(read.errors);
      return;
    }
    await run(async () =>
      props.onCreated(await api.createFreeze(read.request)),
    );
  };

  return (
    <Dialog
      isOpen
      isDismissable={!busy}
      onOpenChange={open => !open && props.onClose()}
      width={920}
    >
      <DialogHeader>{t('newFreeze.title')}</DialogHeader>
      <DialogBody>
        <form id={formId} className={styles.form} onSubmit={submit}>
          <div className={styles.column}>
            <ScopeFields fields={fields} change={change} errors={errors} />
          </div>
          <div className={styles.column}>
            <TextField
              label={t('newFreeze.name')}
              description={t('newFreeze.nameHelp')}
              isRequired
              {...text('name')}
            />
            <TextField
              label={t('newFreeze.reason')}
              description={t('newFreeze.reasonHelp')}
              isRequired
              {...text('reason')}
            />
            <WindowFields fields={fields} change={change} errors={errors} />
            <ActionError error={error} title={t('newFreeze.failed')} />
            <FreezePreview scope={freezeScope(fields)} />
          </div>
        </form>
      </DialogBody>
      <DialogFooter>
        <Button variant="secondary" isDisabled={busy} onPress={props.onClose}>
          {t('newFreeze.cancel')}
        </Button>
        <Button type="submit" form={formId} isPending={busy}>
          {t('newFreeze.create')}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
