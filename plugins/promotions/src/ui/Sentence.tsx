import { Fragment } from 'react';
import { messageParts } from '@promotions/backstage-plugin-promotions-common/engine';
import { Actor } from './Actor';
import { ExactTime } from './ExactTime';
import styles from './common.module.css';

/** Renders a backend message, with code spans, local times and display names. */
export function Sentence(props: { text: string }) {
  return (
    <>
      {messageParts(props.text).map(({ kind, value }, index) => (
        <Fragment key={index}>
          {kind === 'text' && value}
          {kind === 'code' && <code className={styles.code}>{value}</code>}
          {kind === 'person' && <Actor actor={value} plain />}
          {kind === 'instant' && <ExactTime at={value} />}
        </Fragment>
      ))}
    </>
  );
}
