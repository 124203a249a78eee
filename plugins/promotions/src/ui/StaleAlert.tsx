import { Alert } from '@backstage/ui';
import { useIsPageStale } from '../data/staleness';
import { useTexts } from '../texts/useTexts';
import styles from './common.module.css';

/** Warns while any poll fails or hangs. Each page or card renders it once. */
export function StaleAlert() {
  const t = useTexts();
  return useIsPageStale() ? (
    <Alert
      role="status"
      status="warning"
      icon
      className={styles.stale}
      title={t('tab.stale')}
    />
  ) : null;
}
