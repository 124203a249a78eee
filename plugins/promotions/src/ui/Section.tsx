import { ReactNode, useId } from 'react';
import { Text } from '@backstage/ui';
import shared from './shared.module.css';
import styles from './common.module.css';

/** Page section labelled by its heading. */
export function Section(props: {
  title: string;
  /** Shown next to the heading. */
  note?: ReactNode;
  /** Shown at the end of the heading row. */
  actions?: ReactNode;
  children: ReactNode;
  level?: 'h2' | 'h3';
}) {
  const id = useId();
  return (
    <section aria-labelledby={id} className={styles.section}>
      <div className={shared.row}>
        <Text
          as={props.level ?? 'h2'}
          id={id}
          className={styles.sectionTitle}
          variant="body-large"
          weight="bold"
        >
          {props.title}
        </Text>
        {props.note && (
          <Text as="span" variant="body-small" color="secondary">
            {props.note}
          </Text>
        )}
        {props.actions && (
          <div className={styles.sectionActions}>{props.actions}</div>
        )}
      </div>
      {props.children}
    </section>
  );
}
