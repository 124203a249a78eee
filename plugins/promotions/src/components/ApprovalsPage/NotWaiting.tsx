import { useApi } from '@backstage/core-plugin-api';
import { Link } from '@backstage/ui';
import { promotionsApiRef } from '../../api';
import { LinkedDecision } from '../../hooks/useInbox';
import { usePipelineHref } from '../../hooks/usePipelineHref';
import { usePolling } from '../../hooks/usePolling';
import { useTexts } from '../../hooks/useTexts';
import { Empty } from '../common';

/**
 * Shown when a linked approval is already decided or is not assigned to the
 * user.
 */
export function NotWaiting({ pipeline, ...chosen }: LinkedDecision) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const hrefOf = usePipelineHref();
  const { data } = usePolling({
    key: pipeline,
    load: () => api.getPipeline(pipeline),
    interval: () => undefined,
  });
  return (
    <>
      <Empty title={t('inbox.notWaiting')} hint={t('inbox.notWaitingHint')} />
      {data && <Link href={hrefOf(data, chosen)}>{t('inbox.show')}</Link>}
    </>
  );
}
