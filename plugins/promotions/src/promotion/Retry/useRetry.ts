import { useApi } from '@backstage/core-plugin-api';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { isRetryable } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { usePolling } from '../../data/usePolling';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';
import { asPreviewed } from '../../model/freightSets';

const POLL_INTERVAL_MS = 10_000;

/**
 * Polls what a retry would do, and starts or requests it. No idempotency key is
 * needed, because the backend retries a promotion only once.
 */
export function useRetry(promotion: Promotion, isPolling = true) {
  const { id, pipelineId, stage } = promotion;
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { busy, error, run } = useAction();
  const canRetry = isRetryable(promotion);
  const enabled = canRetry && isPolling;
  const polled = usePolling({
    key: id,
    enabled,
    load: () => api.previewRetry(id),
    interval: POLL_INTERVAL_MS,
  });
  useSignalledRefresh(pipelineId, polled.refresh);
  const preview = enabled ? polled.data : undefined;

  /** Resolves to the new promotion, or to undefined if the request failed. */
  const retry = async (): Promise<Promotion | undefined> => {
    let created: Promotion | undefined;
    await run(async () => {
      const body = asPreviewed(preview ?? {});
      created = (await api.retryPromotion(id, body)).promotion;
      track('retry', { pipelineId, stage });
    });
    polled.refresh();
    return created;
  };
  return {
    canRetry,
    preview,
    previewError: polled.error,
    busy,
    error,
    retry,
  };
}
