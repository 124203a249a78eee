import { FormEvent, useId, useState } from 'react';
import {
  Button,
  DialogBody,
  DialogFooter,
  DialogHeader,
  TextField,
} from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../hooks/useAction';
import { useTexts } from '../../hooks/useTexts';
import { splitList } from '../../lib/freezeRequest';
import { ActionError, Dialog } from '../common';
import styles from '../common/rules.module.css';

const FIELDS = [
  'name',
  'title',
  'color',
  'owners',
  'repository',
  'paths',
  'secrets',
] as const;

type Fields = Record<(typeof FIELDS)[number], string>;

/**
 * Creates an environment with one repository. Other resources require the API.
 */
export function NewEnvironmentDialog(props: {
  onClose(): void;
  onCreated(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const formId = useId();
  const { busy, error, run } = useAction();
  const [fields, setFields] = useState(
    () => Object.fromEntries(FIELDS.map(field => [field, ''])) as Fields,
  );

  const submit = async (event: FormEvent) => {
    event.preventDefault();
    await run(async () => {
      if (!api.createEnvironment) {
        throw new Error(t('newEnvironment.notOffered'));
      }
      await api.createEnvironment(toRequest(fields));
      props.onCreated();
    });
  };

  return (
    <Dialog
      isOpen
      isDismissable={!busy}
      onOpenChange={open => !open && props.onClose()}
      width={560}
    >
      <DialogHeader>{t('newEnvironment.heading')}</DialogHeader>
      <DialogBody>
        <form id={formId} className={styles.form} onSubmit={submit}>
          {FIELDS.map(field => (
            <TextField
              key={field}
              label={t(`newEnvironment.${field}`)}
              description={t(`newEnvironment.${field}Help`)}
              isRequired={field === 'name'}
              value={fields[field]}
              onChange={value =>
                setFields(previous => ({ ...previous, [field]: value }))
              }
            />
          ))}
          <ActionError error={error} title={t('newEnvironment.failed')} />
        </form>
      </DialogBody>
      <DialogFooter>
        <Button variant="secondary" isDisabled={busy} onPress={props.onClose}>
          {t('newEnvironment.cancel')}
        </Button>
        <Button type="submit" form={formId} isPending={busy}>
          {t('newEnvironment.create')}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}

function toRequest(fields: Fields) {
  const trimToUndefined = (text: string) => text.trim() || undefined;
  const paths = splitList(fields.paths);
  const url = trimToUndefined(fields.repository);
  return {
    name: fields.name.trim(),
    title: trimToUndefined(fields.title),
    color: trimToUndefined(fields.color),
    owners: splitList(fields.owners),
    owns: {
      ...(url && {
        repositories: [{ url, ...(paths.length > 0 && { paths }) }],
      }),
      secrets: splitList(fields.secrets),
    },
  };
}
