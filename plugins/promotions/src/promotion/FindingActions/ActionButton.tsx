import { useTexts } from '../../texts/useTexts';
import styles from './ActionButton.module.css';

export interface ActionButtonProps {
  kind: keyof typeof ARIA_LABEL_KEYS;
  /** Display name of the freight. */
  freight: string;
  /** For the accessible name. Optional on a page about one stage. */
  stage?: string;
  /** Whether another action is preferred. */
  isSecondary?: boolean;
  onPress(): void;
}

const ARIA_LABEL_KEYS = {
  promote: 'promoteTo',
  request: 'requestTo',
  rollback: 'rollbackIn',
  rollbackFrom: 'rollbackFromIn',
  choose: 'chooseIn',
  downgrade: 'downgradeIn',
  restore: 'restoreIn',
  keep: 'keepIn',
  again: 'againIn',
  verifyAgain: 'verifyAgainIn',
  rerunTasks: 'rerunTasksIn',
  allowMerge: 'allowMergeIn',
  resume: 'resumeIn',
  investigate: 'investigateIn',
} as const;

/** A button that acts on a stage. */
export function ActionButton(props: ActionButtonProps) {
  const t = useTexts();
  const { kind, freight, stage } = props;
  return (
    <button
      type="button"
      aria-label={
        stage && t(`action.${ARIA_LABEL_KEYS[kind]}`, { freight, stage })
      }
      className={styles.button}
      data-variant={props.isSecondary ? 'secondary' : 'primary'}
      onClick={props.onPress}
    >
      {kind === 'resume'
        ? t('stageCard.resume')
        : t(`action.${kind}`, { freight })}
    </button>
  );
}
