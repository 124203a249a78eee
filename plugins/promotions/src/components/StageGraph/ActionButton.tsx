import { useTexts } from '../../hooks/useTexts';
import styles from './PromoteAction.module.css';

export interface ActionButtonProps {
  kind: 'promote' | 'request' | 'rollback' | 'restore' | 'again';
  /** What people call the freight. */
  freight: string;
  stage: string;
  /** Something else is the better thing to do. */
  isSecond?: boolean;
  /** Id of a text that says more. */
  describedBy?: string;
  onPress(): void;
}

const NAMES = {
  promote: 'promoteTo',
  request: 'requestTo',
  rollback: 'rollbackIn',
  restore: 'restoreIn',
  again: 'againIn',
} as const;

/** What a person may do with a version in a stage, in the words of its card. */
export function ActionButton(props: ActionButtonProps) {
  const t = useTexts();
  const { kind, freight, stage } = props;
  return (
    <button
      type="button"
      aria-label={t(`action.${NAMES[kind]}`, { freight, stage })}
      aria-describedby={props.describedBy}
      className={styles.button}
      data-variant={props.isSecond ? 'secondary' : 'primary'}
      onClick={props.onPress}
    >
      {t(`action.${kind}`, { freight })}
    </button>
  );
}
