import { useApi } from '@backstage/core-plugin-api';
import { Train } from '@promotions/backstage-plugin-promotions-common';
import { isTrainOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsFleetApiRef } from '../api';
import { Polled, usePolling } from './usePolling';

const OPEN_INTERVAL_MS = 3_000;
const CLOSED_INTERVAL_MS = 30_000;

/** Polls a train. The members of a closed one can still be finishing. */
export function useTrain(id: string): Polled<Train> {
  const api = useApi(promotionsFleetApiRef);
  return usePolling({
    key: id,
    load: () => api.getTrain(id),
    interval: train =>
      !train ||
      isTrainOpen(train) ||
      train.state === 'rolledBack' ||
      train.members.some(it => it.state === 'running')
        ? OPEN_INTERVAL_MS
        : CLOSED_INTERVAL_MS,
  });
}
