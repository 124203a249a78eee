import { Dialog as PlainDialog, DialogProps } from '@backstage/ui';
import styles from './common.module.css';

/** Backstage's dialog, in which long names break and notes are readable in the dark. */
export function Dialog(props: Omit<DialogProps, 'className'>) {
  return <PlainDialog {...props} className={styles.dialog} />;
}
