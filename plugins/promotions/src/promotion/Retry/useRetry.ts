import { useApi } from '@backstage/core-plugin-api';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { isRetryable } from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { usePolling } from '../../data/usePolling';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';
import { forceFor } from '../../model/freightSets';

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
  const isSupported =
    isRetryable(promotion) && api.retryPromotion !== undefined;
  const enabled = isSupported && isPolling;
  const polled = usePolling({
    key: id,
    enabled,
    load: async () => api.previewRetry?.(id),
    interval: POLL_INTERVAL_MS,
  });
  useSignalledRefresh(pipelineId, polled.refresh);
  const preview = enabled ? polled.data : undefined;

  /** Resolves to the new promotion, or to undefined if the request failed. */
  const retry = async (): Promise<Promotion | undefined> => {
    let created: Promotion | undefined;
    await run(async () => {
      // A retry that is no longer eligible must fail, not queue.
      const request = preview?.decision?.verdict !== 'Eligible';
      const body = {
        request,
        requestOverride: preview?.overriders && true,
        ...forceFor(preview?.decision),
      };
      created = (await api.retryPromotion?.(id, body))?.promotion;
      track('retry', { pipelineId, stage });
    });
    polled.refresh();
    return created;
  };
  return {
    isSupported,
    preview,
    previewError: polled.error,
    busy,
    error,
    retry,
  };
}
