import { Fragment } from 'react';
import { messageParts } from '@promotions/backstage-plugin-promotions-common/engine';
import { useKnownUsers } from '../data/knownUsers';
import { useDisplayName } from '../data/useDisplayName';
import { ExactTime } from './ExactTime';
import styles from './common.module.css';

/** A word, or the punctuation that ends a list of names. */
const TOKEN = /\w(?:[\w./-]*\w)?|[.:(]/g;

/**
 * Returns a function that puts the display names of known users into a backend
 * message. A name must follow "by", because a stage or a file can share it.
 */
export function useWithUserNames(): (message: string) => string {
  const displayName = useDisplayName();
  const users = useKnownUsers();
  return message => {
    let expectsUser = false;
    return message.replace(TOKEN, word => {
      const ref = expectsUser && users.get(word);
      expectsUser =
        Boolean(ref) || word === 'by' || (expectsUser && word === 'and');
      return ref ? displayName(ref) : word;
    });
  };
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
