import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { ReactElement } from 'react';
import {
  coreExtensionData,
  createExtension,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import {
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

/** Backstage's sidebar is slow to render. plugin.test.tsx uses the whole app. */
const withoutSidebar = createFrontendModule({
  pluginId: 'app',
  extensions: [
    createExtension({
      name: 'nav',
      attachTo: { id: 'app/layout', input: 'nav' },
      output: [coreExtensionData.reactElement],
      factory: () => [coreExtensionData.reactElement(<nav />)],
    }),
  ],
});

/** Returns the plugin's analytics events, without those of Backstage itself. */
function actionsIn(analytics: ReturnType<typeof mockApis.analytics>) {
  return analytics
    .getEvents()
    .filter(({ action }) => action !== 'navigate' && action !== 'click')
    .map(({ context: _context, ...event }) => event);
}

/** Renders a component in an entity context with the given API. */
export function renderOnEntity(
  element: ReactElement,
  api: Partial<PromotionsApi>,
  options: { search?: string; me?: string; fleet?: Partial<FleetApi> } = {},
) {
  const analytics = mockApis.analytics();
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
      analytics,
    ],
    mountedRoutes: { ...entityPage, '/promotions': rootRouteRef },
    initialRouteEntries: [`/${options.search ?? ''}`],
  });
  return { errorApi, alertApi, actions: () => actionsIn(analytics) };
}

/** Renders a page of the plugin with the given API. */
export function renderPage(
  path: string,
  api: FakePromotionsApi,
  options: { authorize?: AuthorizeResult } = {},
  fleet: Partial<FleetApi> = {},
) {
  const analytics = mockApis.analytics();
  api.isAdministrator = options.authorize !== AuthorizeResult.DENY;
  renderTestApp({
    features: [promotionsPlugin, withoutSidebar],
    apis: [
      [promotionsApiRef, api],
      [promotionsFleetApiRef, fleet],
      catalogApiMock({ entities: people }),
      mockApis.identity({ userEntityRef: api.me }),
      analytics,
    ],
    mountedRoutes: entityPage,
    initialRouteEntries: [path],
  });
  return { actions: () => actionsIn(analytics) };
}
