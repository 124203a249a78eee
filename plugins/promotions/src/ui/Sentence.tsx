import { Fragment } from 'react';
import { messageParts } from '@promotions/backstage-plugin-promotions-common/engine';
import { ExactTime } from './ExactTime';
import styles from './common.module.css';

/** Renders a backend message, with its code spans and with local times. */
export function Sentence(props: { text: string }) {
  return (
    <>
      {messageParts(props.text).map(({ kind, value }, index) => (
        <Fragment key={index}>
          {kind === 'text' && value}
          {kind === 'code' && <code className={styles.code}>{value}</code>}
          {kind === 'instant' && <ExactTime at={value} />}
        </Fragment>
      ))}
    </>
  );
}
