import { ApiBlueprint } from '@backstage/frontend-plugin-api';
import { fleetApiFactory, promotionsApiFactory } from '../api';

export const promotionsApi = ApiBlueprint.make({
  params: defineParams => defineParams(promotionsApiFactory),
});

export const fleetApi = ApiBlueprint.make({
  name: 'fleet',
  params: defineParams => defineParams(fleetApiFactory),
});
