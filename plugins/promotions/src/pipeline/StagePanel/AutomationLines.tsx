import FlashAutoIcon from '@material-ui/icons/FlashAuto';
import RestoreIcon from '@material-ui/icons/Restore';
import TouchAppIcon from '@material-ui/icons/TouchApp';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { takesPromotions } from '../../model/stageRole';
import { useTexts } from '../../texts/useTexts';
import { Sentence } from '../../ui';
import styles from './Now.module.css';

/** Shows whether automatic promotion and rollback are enabled, and why no rollback is possible. */
export function AutomationLines(props: { stage: BoardStage }) {
  const t = useTexts();
  const { stage } = props;
  const { enabled, policy, paused, message, maxAutoChange } =
    stage.autoPromotion;
  const { autoRollback } = stage;
  if (!takesPromotions(stage)) {
    return null;
  }
  return (
    <div className={styles.lines}>
      <p className={styles.iconLine}>
        {enabled ? (
          <FlashAutoIcon aria-hidden fontSize="inherit" />
        ) : (
          <TouchAppIcon aria-hidden fontSize="inherit" />
        )}
        <span>
          {t(enabled ? 'graph.auto.on' : 'graph.auto.off')}
          {policy && ` ${t('graph.auto.policy', { policy })}`}
          {maxAutoChange && (
            <span className={styles.block}>
              {t(`policies.promotesUpTo.${maxAutoChange}`)}
            </span>
          )}
          {(enabled || policy || paused) && (
            <span className={styles.block}>{message}</span>
          )}
        </span>
      </p>
      {stage.noWayBack && stage.current.length > 0 && (
        <p className={styles.iconLine}>
          <RestoreIcon aria-hidden fontSize="inherit" />
          <span>{stage.noWayBack.message}</span>
        </p>
      )}
      {autoRollback.enabled && (
        <p className={styles.iconLine}>
          <RestoreIcon aria-hidden fontSize="inherit" />
          <span>
            {t('graph.rollback')}
            {autoRollback.policy &&
              ` ${t('graph.auto.policy', { policy: autoRollback.policy })}`}
            {autoRollback.message && (
              <span className={styles.block}>
                <Sentence text={autoRollback.message} />
              </span>
            )}
          </span>
        </p>
      )}
    </div>
  );
}
