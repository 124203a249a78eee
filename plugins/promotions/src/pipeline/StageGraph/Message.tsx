import { Tone } from '../../model/tones';
import { Sentence, useWithUserNames } from '../../ui';
import styles from './StageCard.module.css';

/** A backend message, cut off after a few lines. The tooltip has all of it. */
export function Message(props: {
  text: string;
  tone?: Tone;
  isAdvice?: boolean;
  hasShortTimes?: boolean;
}) {
  const { text, tone, isAdvice } = props;
  const withNames = useWithUserNames();
  return (
    <p
      className={styles.message}
      title={withNames(text)}
      data-tone={tone}
      data-advice={isAdvice}
    >
      <Sentence text={text} hasShortTimes={props.hasShortTimes} />
    </p>
  );
}
