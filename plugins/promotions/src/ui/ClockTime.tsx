import { clockTime } from '../model/time';
import { useLanguage } from '../texts/useLanguage';
import { Time } from './Time';

/** Shows a time of day, with the date unless it is today. */
export function ClockTime(props: { at: string }) {
  const language = useLanguage();
  return <Time at={props.at}>{clockTime(props.at, new Date(), language)}</Time>;
}
