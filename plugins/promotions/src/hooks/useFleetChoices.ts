import { useApi } from '@backstage/core-plugin-api';
import { FleetChoices } from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { Polled, usePolling } from './usePolling';

/** The answer is about the whole fleet, and changes rarely. */
const EVERY = 5 * 60_000;

/** What the fleet can be filtered by. */
export function useFleetChoices(): Polled<FleetChoices> {
  const api = useApi(promotionsFleetApiRef);
  return usePolling({
    key: '',
    load: () => api.getFleetChoices(),
    interval: () => EVERY,
  });
}
