import { ReactNode } from 'react';
import styles from './Notice.module.css';

/** Highlighted message about a stage. */
export function Notice(props: {
  tone: 'info' | 'warning';
  children: ReactNode;
}) {
  return (
    <div className={styles.notice} data-tone={props.tone}>
      {props.children}
    </div>
  );
}
