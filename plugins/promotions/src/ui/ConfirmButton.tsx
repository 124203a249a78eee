import { ReactNode, useState } from 'react';
import { Button, DialogTrigger, Text } from '@backstage/ui';
import { useAction } from '../data/useAction';
import { useLastingError } from '../data/useLastingError';
import { ActionError } from './ActionError';
import { Dialog } from './Dialog';

/** Button that asks for confirmation before a destructive action. */
export function ConfirmButton(props: {
  label: string;
  /** Accessible name, if the label alone is ambiguous. */
  ariaLabel?: string;
  size?: 'small' | 'medium';
  variant?: 'primary' | 'secondary';
  title: string;
  help: string;
  /** Shown below the help, and mounted only while the dialog is open. */
  children?: ReactNode;
  keep: string;
  confirm: string;
  failed: string;
  /** Errors are shown in the dialog. */
  act(): Promise<unknown>;
  onDone(): void;
}) {
  const [open, setOpen] = useState(false);
  const { busy, error, run } = useAction();
  useLastingError(open ? error : undefined);
  const confirm = async () => {
    if (await run(props.act)) {
      setOpen(false);
      props.onDone();
    }
  };
  return (
    <DialogTrigger isOpen={open} onOpenChange={setOpen}>
      <Button
        size={props.size}
        variant={props.variant ?? 'secondary'}
        aria-label={props.ariaLabel}
      >
        {props.label}
      </Button>
      <Dialog
        title={props.title}
        width={440}
        isOpen={open}
        isDismissable
        busy={busy}
        onClose={() => setOpen(false)}
        closeLabel={props.keep}
        actions={
          <Button destructive isPending={busy} onPress={confirm}>
            {props.confirm}
          </Button>
        }
      >
        <Text as="p">{props.help}</Text>
        {open && props.children}
        <ActionError error={error} title={props.failed} />
      </Dialog>
    </DialogTrigger>
  );
}
