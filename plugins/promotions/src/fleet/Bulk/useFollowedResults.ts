import { useRef } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  BulkRow,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { isReleaseInProgress } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { BulkResult } from './useBulkRun';

const POLL_INTERVAL_MS = 3_000;

/** Maximum number of promotions to fetch per poll. Later polls fetch the others. */
const MAX_PER_POLL = 20;

export function isInProgress({ outcome }: Promotion): boolean {
  return isReleaseInProgress(outcome?.state ?? 'Waiting');
}

/** Returns the results with the present state of their promotions, which it polls until they have ended. */
export function useFollowedResults(
  results: ReadonlyMap<BulkRow, BulkResult>,
): ReadonlyMap<BulkRow, BulkResult> {
  const api = useApi(promotionsApiRef);
  // By ID, in the order in which they were last read.
  const known = useRef(new Map<string, Promotion>()).current;
  const started = [...results.values()].flatMap(it => it.promotion ?? []);
  const listOpen = () =>
    [...started.filter(it => !known.has(it.id)), ...known.values()].filter(
      isInProgress,
    );
  const { data = {} } = usePolling({
    key: '',
    enabled: started.length > 0,
    interval: POLL_INTERVAL_MS,
    async load() {
      const read = await Promise.all(
        listOpen()
          .slice(0, MAX_PER_POLL)
          .map(({ id }) => api.getPromotion(id)),
      );
      for (const promotion of read) {
        known.delete(promotion.id);
        known.set(promotion.id, promotion);
      }
      return Object.fromEntries(known);
    },
  });
  return new Map(
    [...results].map(([row, result]) => [
      row,
      {
        ...result,
        promotion:
          result.promotion && (data[result.promotion.id] ?? result.promotion),
      },
    ]),
  );
}
