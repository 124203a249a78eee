import { FormEvent, useEffect, useRef, useState } from 'react';
import { Box, Button, TextField } from '@backstage/ui';
import { useAction } from '../data/useAction';
import { useTexts } from '../texts/useTexts';
import { ActionError } from './ActionError';
import shared from './shared.module.css';
import styles from './common.module.css';

export interface ReasonFormProps {
  /** Label of the button that opens the form. */
  label: string;
  /** Accessible name of that button. */
  name: string;
  /** Explains the action. */
  help: string;
  confirm: string;
  required?: boolean;
  destructive?: boolean;
  isPrimary?: boolean;
  onSubmit(reason: string | undefined): Promise<unknown>;
  /** Called after each attempt. A failure can mean that the page is stale. */
  onSettled(): void;
}

/** Button that prompts for a reason before running an action. */
export function ReasonForm(props: ReasonFormProps) {
  const t = useTexts();
  const { busy, error, run } = useAction();
  const [open, setOpen] = useState(false);
  const [reason, setReason] = useState('');
  const field = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const wasOpen = useRef(false);

  // The button and the form replace each other, so move the focus along.
  useEffect(() => {
    if (open) {
      field.current?.querySelector('input')?.focus();
    } else if (wasOpen.current) {
      button.current?.focus();
    }
    wasOpen.current = open;
  }, [open]);

  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (await run(() => props.onSubmit(reason.trim() || undefined))) {
      setOpen(false);
      setReason('');
    }
    props.onSettled();
  };

  if (!open) {
    return (
      <Button
        ref={button}
        size="small"
        variant={props.isPrimary ? 'primary' : 'secondary'}
        aria-label={props.name}
        onPress={() => setOpen(true)}
      >
        {props.label}
      </Button>
    );
  }
  return (
    <Box
      as="form"
      bg="neutral"
      aria-label={props.name}
      className={styles.form}
      onSubmit={submit}
    >
      <p className={styles.hint}>{props.help}</p>
      <TextField
        label={t('panel.reason')}
        size="small"
        ref={field}
        value={reason}
        onChange={setReason}
        isRequired={props.required}
        validate={value =>
          props.required && !value.trim() ? t('dialog.reasonNeeded') : null
        }
      />
      <ActionError error={error} title={t('panel.failed')} />
      <div className={shared.buttons}>
        <Button
          type="submit"
          size="small"
          isPending={busy}
          destructive={props.destructive}
        >
          {props.confirm}
        </Button>
        <Button size="small" variant="tertiary" onPress={() => setOpen(false)}>
          {t('panel.cancel')}
        </Button>
      </div>
    </Box>
  );
}
