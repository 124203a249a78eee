import { createApp } from '@backstage/app-defaults';
import { AppRouter, FlatRoutes } from '@backstage/core-app-api';
import { createApiFactory } from '@backstage/core-plugin-api';
import {
  CatalogEntityPage,
  CatalogIndexPage,
  EntityLayout,
} from '@backstage/plugin-catalog';
import {
  catalogApiRef,
  EntityKindPicker,
} from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { FleetApi } from '@promotions/backstage-plugin-promotions-common';
import { render } from '@testing-library/react';
import { PropsWithChildren } from 'react';
import { MemoryRouter, Route } from 'react-router-dom';
import { promotionsApiRef, promotionsFleetApiRef } from '../api';
import {
  EntityPromotionsCard,
  EntityPromotionsContent,
  HasPipelinePicker,
  HomePagePromotionsCard,
  isPromotionsAvailable,
  PromotionsPage,
  PromotionsSidebarItem,
} from '../legacy';
import { people, podinfo } from './entity';
import { FakeMatrix } from './fake/FakeMatrix';
import { FakePromotionsApi } from './FakePromotionsApi';

/** A component that has no pipeline. */
const handbook = {
  ...podinfo,
  metadata: { ...podinfo.metadata, name: 'handbook', annotations: {} },
};

const entityPage = (showTab?: typeof isPromotionsAvailable) => (
  <EntityLayout>
    <EntityLayout.Route path="/" title="Overview">
      <EntityPromotionsCard />
    </EntityLayout.Route>
    <EntityLayout.Route path="/promotions" title="Promotions" if={showTab}>
      <EntityPromotionsContent />
    </EntityLayout.Route>
  </EntityLayout>
);

/** Renders a legacy frontend system app with all extensions of the plugin. */
export function renderLegacyApp(
  path: string,
  api: FakePromotionsApi,
  fleet: Partial<FleetApi> = new FakeMatrix(),
  tab: 'always' | 'ifAvailable' = 'ifAvailable',
): void {
  const app = createApp({
    apis: [
      createApiFactory(promotionsApiRef, api),
      createApiFactory(promotionsFleetApiRef, fleet as FleetApi),
      createApiFactory(
        catalogApiRef,
        catalogApiMock({ entities: [podinfo, handbook, ...people] }),
      ),
    ],
    components: {
      Router: ({ children }: PropsWithChildren<{}>) => (
        <MemoryRouter
          initialEntries={[path]}
          future={{ v7_relativeSplatPath: false, v7_startTransition: false }}
        >
          {children}
        </MemoryRouter>
      ),
    },
    configLoader: async () => [
      {
        context: 'test',
        data: {
          app: { baseUrl: 'http://localhost' },
          backend: { baseUrl: 'http://localhost' },
        },
      },
    ],
  });
  const App = app.createRoot(
    <AppRouter>
      <PromotionsSidebarItem />
      <FlatRoutes>
        <Route
          path="/catalog"
          element={
            <CatalogIndexPage
              initiallySelectedFilter="all"
              filters={
                <>
                  <EntityKindPicker />
                  <HasPipelinePicker />
                </>
              }
            />
          }
        />
        <Route
          path="/catalog/:namespace/:kind/:name"
          element={<CatalogEntityPage />}
        >
          {entityPage(tab === 'always' ? undefined : isPromotionsAvailable)}
        </Route>
        <Route path="/home" element={<HomePagePromotionsCard />} />
        <Route path="/promotions" element={<PromotionsPage />} />
      </FlatRoutes>
    </AppRouter>,
  );
  render(<App />);
}
