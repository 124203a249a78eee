import { ReactElement } from 'react';
import {
  MockAlertApi,
  MockErrorApi,
  mockApis,
  renderInTestApp,
  renderTestApp,
} from '@backstage/frontend-test-utils';
import {
  EntityProvider,
  entityRouteRef,
} from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import {
  FleetApi,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef, promotionsFleetApiRef } from '../api';
import { promotionsPlugin } from '../plugin';
import { rootRouteRef } from '../routes';
import { JANE } from './build';
import { people, podinfo } from './entity';
import { FakePromotionsApi } from './FakePromotionsApi';

const entityPage = { '/catalog/:namespace/:kind/:name': entityRouteRef };

/** Renders a component in an entity context with the given API. */
export function renderOnEntity(
  element: ReactElement,
  api: Partial<PromotionsApi>,
  options: { search?: string; me?: string; fleet?: Partial<FleetApi> } = {},
): { errorApi: MockErrorApi; alertApi: MockAlertApi } {
  const errorApi = mockApis.error({ collect: true });
  const alertApi = mockApis.alert();
  renderInTestApp(<EntityProvider entity={podinfo}>{element}</EntityProvider>, {
    apis: [
      [promotionsApiRef, api],
      [promotionsFleetApiRef, options.fleet ?? {}],
      catalogApiMock({ entities: people }),
      mockApis.identity({ userEntityRef: options.me ?? JANE }),
      errorApi,
      alertApi,
    ],
    mountedRoutes: { ...entityPage, '/promotions': rootRouteRef },
    initialRouteEntries: [`/${options.search ?? ''}`],
  });
  return { errorApi, alertApi };
}

/** Renders a page of the plugin with the given API. */
export function renderPage(
  path: string,
  api: FakePromotionsApi,
  options: Parameters<typeof mockApis.permission>[0] = {},
  fleet: Partial<FleetApi> = {},
): void {
  renderTestApp({
    features: [promotionsPlugin],
    apis: [
      [promotionsApiRef, api],
      [promotionsFleetApiRef, fleet],
      catalogApiMock({ entities: people }),
      mockApis.identity({ userEntityRef: api.me }),
      mockApis.permission(options),
    ],
    mountedRoutes: entityPage,
    initialRouteEntries: [path],
  });
}
