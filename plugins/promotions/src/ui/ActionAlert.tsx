import { Alert, AlertProps } from '@backstage/ui';
import styles from './ActionAlert.module.css';

/** Alert whose actions move below its text if there is no room beside it. */
export function ActionAlert(props: Omit<AlertProps, 'className'>) {
  return <Alert {...props} className={styles.alert} />;
}
