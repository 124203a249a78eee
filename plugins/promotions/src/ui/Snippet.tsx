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
        <pre>{props.code.trimEnd()}</pre>
        <CopyTextButton text={props.code} aria-label={props.copyLabel} />
      </div>
    </div>
  );
}
