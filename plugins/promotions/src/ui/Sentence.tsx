import { Fragment } from 'react';
import {
  messageParts,
  replaceNames,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useKnownUsers } from '../data/knownUsers';
import { useDisplayName } from '../data/useDisplayName';
import { ClockTime } from './ClockTime';
import { ExactTime } from './ExactTime';
import styles from './common.module.css';

/** Returns a function that puts the display names of known users and groups into a backend message. */
export function useWithUserNames(): (message: string) => string {
  const displayName = useDisplayName();
  const known = useKnownUsers();
  return message =>
    replaceNames(message, name => {
      const ref = known.get(`user:${name}`) ?? known.get(`group:${name}`);
      return ref && displayName(ref);
    });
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
