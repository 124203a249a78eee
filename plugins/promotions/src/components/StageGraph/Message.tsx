import { Sentence } from '../common';
import styles from './StageCard.module.css';

/** A backend message, cut off after a few lines. The tooltip has all of it. */
export function Message({ text }: { text: string }) {
  return (
    <p className={styles.message} title={text}>
      <Sentence text={text} />
    </p>
  );
}
