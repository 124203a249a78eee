import { useTexts } from '../../hooks/useTexts';
import styles from './ActionButton.module.css';

export interface ActionButtonProps {
  kind: 'promote' | 'request' | 'rollback' | 'restore' | 'again';
  /** Display name of the freight. */
  freight: string;
  stage: string;
  /** Whether another action is preferred. */
  isSecondary?: boolean;
  onPress(): void;
}

const ARIA_LABEL_KEYS = {
  promote: 'promoteTo',
  request: 'requestTo',
  rollback: 'rollbackIn',
  restore: 'restoreIn',
  again: 'againIn',
} as const;

/**
 * Button on a stage card that promotes, requests, rolls back or restores a
 * version.
 */
export function ActionButton(props: ActionButtonProps) {
  const t = useTexts();
  const { kind, freight, stage } = props;
  return (
    <button
      type="button"
      aria-label={t(`action.${ARIA_LABEL_KEYS[kind]}`, { freight, stage })}
      className={styles.button}
      data-variant={props.isSecondary ? 'secondary' : 'primary'}
      onClick={props.onPress}
    >
      {t(`action.${kind}`, { freight })}
    </button>
  );
}
