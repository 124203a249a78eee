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

/**
 * The REST API of Promotions, as the pages use it.
 *
 * @public
 */
export const promotionsApiRef = createApiRef<PromotionsApi>({
  id: 'plugin.promotions.client',
});

/**
 * The calls that are about many pipelines at once.
 *
 * @public
 */
export const promotionsFleetApiRef = createApiRef<FleetApi>({
  id: 'plugin.promotions.fleet',
});

/** The client of the backend, with the identity of whoever is signed in. */
const client = {
  deps: { discoveryApi: discoveryApiRef, fetchApi: fetchApiRef },
  factory: (apis: { discoveryApi: DiscoveryApi; fetchApi: FetchApi }) =>
    new PromotionsClient(apis),
};

export const promotionsApiFactory = createApiFactory({
  api: promotionsApiRef,
  ...client,
});

export const fleetApiFactory = createApiFactory({
  api: promotionsFleetApiRef,
  ...client,
});
