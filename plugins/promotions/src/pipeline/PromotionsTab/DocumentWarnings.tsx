import { useApi } from '@backstage/core-plugin-api';
import { Alert } from '@backstage/ui';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { ProblemList } from './DocumentErrors';
import styles from './PromotionsTab.module.css';

/**
 * A new document reloads the warnings at once, so polling only has to update
 * line numbers.
 */
const POLL_INTERVAL_MS = 5 * 60_000;

/** Lists the likely mistakes in the active document, unless it has errors. */
export function DocumentWarnings(props: { pipeline: PipelineSummary }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { id, document } = props.pipeline;
  const isValid = document.state === 'Good';
  const { data } = usePolling({
    key: `${id} ${document.inForceSince}`,
    enabled: isValid,
    load: () => api.getDocumentWarnings(id),
    interval: POLL_INTERVAL_MS,
  });
  if (!isValid || !data?.warnings.length) {
    return null;
  }
  return (
    <Alert
      role="status"
      status="warning"
      icon
      title={t('tab.warningsTitle', { count: data.warnings.length })}
      description={
        <div className={styles.errors}>
          <ProblemList problems={data.warnings} file={document.ref} />
        </div>
      }
    />
  );
}
