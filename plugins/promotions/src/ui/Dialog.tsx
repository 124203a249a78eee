import { ComponentProps, ReactNode } from 'react';
import {
  Button,
  Dialog as PlainDialog,
  DialogBody,
  DialogFooter,
  DialogHeader,
  DialogProps as PlainDialogProps,
} from '@backstage/ui';
import { useCloseOnBack } from '../navigation/useCloseOnBack';
import { FooterContext, useFooter } from './Footer';
import { themeClassName } from './themeClassName';
import styles from './common.module.css';

interface DialogProps extends Pick<
  PlainDialogProps,
  'width' | 'isOpen' | 'isDismissable' | 'isKeyboardDismissDisabled'
> {
  title: ReactNode;
  /** Disables the close button and, by default, closing by a click outside. */
  busy?: boolean;
  /** Set if the URL opens it, so that it already has a history entry. */
  isInUrl?: boolean;
  onClose(): void;
  closeLabel: string;
  closeButton?: Pick<ComponentProps<typeof Button>, 'ref' | 'variant'>;
  /** Shown in the footer, before the close button. */
  aside?: ReactNode;
  /** Shown in the footer, after the close button. */
  actions: ReactNode;
  children: ReactNode;
}

/** Modal dialog, open by default, with a close button and actions. */
export function Dialog({
  title,
  busy,
  isInUrl,
  onClose,
  closeLabel,
  closeButton,
  aside,
  actions,
  children,
  ...overlay
}: DialogProps) {
  useCloseOnBack(!isInUrl && (overlay.isOpen ?? true), onClose);
  const footer = useFooter();
  return (
    <PlainDialog
      isOpen
      isDismissable={!busy}
      onOpenChange={open => !open && onClose()}
      className={`${styles.dialog} ${themeClassName}`}
      {...overlay}
    >
      <DialogHeader>{title}</DialogHeader>
      <DialogBody>
        <FooterContext.Provider value={footer.slots}>
          {children}
        </FooterContext.Provider>
      </DialogBody>
      <DialogFooter className={styles.footer}>
        {footer.fields}
        {aside}
        <Button
          variant="secondary"
          isDisabled={busy}
          onPress={onClose}
          {...closeButton}
        >
          {closeLabel}
        </Button>
        {actions}
        {footer.buttons}
      </DialogFooter>
    </PlainDialog>
  );
}
