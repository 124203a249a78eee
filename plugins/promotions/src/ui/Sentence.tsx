import { Fragment } from 'react';
import {
  messageParts,
  withUserNames,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useDisplayName } from '../data/useDisplayName';
import { ExactTime } from './ExactTime';
import styles from './common.module.css';

/** Returns a function that puts display names into a backend message. */
export function useWithUserNames(): (message: string) => string {
  const displayName = useDisplayName();
  return message => withUserNames(message, displayName);
}

/** Renders a backend message, with code spans, local times and display names. */
export function Sentence(props: { text: string }) {
  const withNames = useWithUserNames();
  return (
    <>
      {messageParts(withNames(props.text)).map(({ kind, value }, index) => (
        <Fragment key={index}>
          {kind === 'text' && value}
          {kind === 'code' && <code className={styles.code}>{value}</code>}
          {kind === 'instant' && <ExactTime at={value} />}
        </Fragment>
      ))}
    </>
  );
}
