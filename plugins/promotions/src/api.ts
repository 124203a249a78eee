import {
  createApiFactory,
  createApiRef,
  DiscoveryApi,
  discoveryApiRef,
  FetchApi,
  fetchApiRef,
} from '@backstage/core-plugin-api';
import {
  FleetApi,
  PromotionsApi,
  PromotionsClient,
} from '@promotions/backstage-plugin-promotions-common';
import { removeRepeatedStyles } from './ui/removeRepeatedStyles';

/**
 * Client for the Promotions REST API.
 *
 * @public
 */
export const promotionsApiRef = createApiRef<PromotionsApi>({
  id: 'plugin.promotions.client',
});

/**
 * Client for the endpoints that span multiple pipelines.
 *
 * @public
 */
export const promotionsFleetApiRef = createApiRef<FleetApi>({
  id: 'plugin.promotions.fleet',
});

/** Backend client that sends the credentials of the signed-in user. */
const client = {
  deps: { discoveryApi: discoveryApiRef, fetchApi: fetchApiRef },
  factory(apis: { discoveryApi: DiscoveryApi; fetchApi: FetchApi }) {
    // Every page and card needs a client, in both frontend systems.
    removeRepeatedStyles();
    return new PromotionsClient(apis);
  },
};

export const promotionsApiFactory = createApiFactory({
  api: promotionsApiRef,
  ...client,
});

export const fleetApiFactory = createApiFactory({
  api: promotionsFleetApiRef,
  ...client,
});
