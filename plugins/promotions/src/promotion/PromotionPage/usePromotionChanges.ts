import { useApi } from '@backstage/core-plugin-api';
import {
  PromotionChanges,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { Polled, usePolling } from '../../data/usePolling';

const POLL_INTERVAL_MS = 3000;

/** Loads the commits and diffs of a promotion, again after each finished step. */
export function usePromotionChanges({
  id,
  phase,
  steps,
}: PromotionDetails): Polled<PromotionChanges> {
  const api = useApi(promotionsApiRef);
  const succeeded = steps.filter(({ state }) => state === 'Succeeded');
  return usePolling({
    key: id,
    revision: `${phase} ${succeeded.map(({ attempts }) => attempts)}`,
    load: () => api.getPromotionChanges(id),
    // The first read of a repository can take a minute.
    interval: data =>
      data?.source.every(({ unfinished }) => !unfinished)
        ? undefined
        : POLL_INTERVAL_MS,
  });
}
