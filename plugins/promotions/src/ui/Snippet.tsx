import { CopyTextButton } from '@backstage/core-components';
import { Sentence } from './Sentence';
import styles from './Snippet.module.css';

/** An instruction, followed by its code and a copy button. */
export function Snippet(props: {
  instruction: string;
  code: string;
  copyLabel: string;
}) {
  return (
    <div>
      <Sentence text={props.instruction} />
      <div className={styles.snippet}>
        {/* eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- Long code scrolls by keyboard. */}
        <pre tabIndex={0}>{props.code.trimEnd()}</pre>
        <CopyTextButton text={props.code} aria-label={props.copyLabel} />
      </div>
    </div>
  );
}
