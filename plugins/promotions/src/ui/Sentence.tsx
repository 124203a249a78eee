import { Fragment } from 'react';
import { messageParts } from '@promotions/backstage-plugin-promotions-common/engine';
import { useKnownUsers } from '../data/knownUsers';
import { useDisplayName } from '../data/useDisplayName';
import { ClockTime } from './ClockTime';
import { ExactTime } from './ExactTime';
import styles from './common.module.css';

/** A word, or the punctuation that ends a list of names. */
const TOKEN = /\w(?:[\w./-]*\w)?|[.:]|(?<!owner |approver )\(/g;

/** Names must follow these words, because a stage or a file can share a name. */
const BEFORE_NAMES = /\b([Bb]y|approvals? from|approvers in|Every approver)$/;
const CONNECTORS = ['and', 'or', 'the', 'owner'];

/** Returns a function that puts the display names of known users and groups into a backend message. */
export function useWithUserNames(): (message: string) => string {
  const displayName = useDisplayName();
  const known = useKnownUsers();
  return message => {
    let expectsName = false;
    let previous = '';
    return message.replace(TOKEN, word => {
      const ref =
        expectsName &&
        (known.get(`user:${word}`) ?? known.get(`group:${word}`));
      expectsName =
        Boolean(ref) ||
        (expectsName && CONNECTORS.includes(word)) ||
        BEFORE_NAMES.test(`${previous} ${word}`);
      previous = word;
      return ref ? displayName(ref) : word;
    });
  };
}

/** Renders a backend message, with code spans, local times and display names. */
export function Sentence(props: {
  text: string;
  /** Omits the year, the time zone and today's date from times. */
  hasShortTimes?: boolean;
}) {
  const withNames = useWithUserNames();
  const Instant = props.hasShortTimes ? ClockTime : ExactTime;
  return (
    <>
      {messageParts(withNames(props.text)).map(({ kind, value }, index) => (
        <Fragment key={index}>
          {kind === 'text' && value}
          {kind === 'code' && <code className={styles.code}>{value}</code>}
          {kind === 'instant' && <Instant at={value} />}
        </Fragment>
      ))}
    </>
  );
}
