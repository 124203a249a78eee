import { createApp } from '@backstage/app-defaults';
import { AppRouter, FlatRoutes } from '@backstage/core-app-api';
import { AlertDisplay, OAuthRequestDialog } from '@backstage/core-components';
import { CatalogEntityPage, CatalogIndexPage } from '@backstage/plugin-catalog';
import { DefaultFilters } from '@backstage/plugin-catalog-react';
import { SignalsDisplay } from '@backstage/plugin-signals';
import {
  HasPipelinePicker,
  PromotionsPage,
} from '@promotions/backstage-plugin-promotions/legacy';
import { SignInPage } from 'demo-sign-in';
import { Navigate, Route } from 'react-router-dom';
import { apis } from './apis';
import { entityPage } from './EntityPage';
import { Root } from './Root';

const app = createApp({ apis, components: { SignInPage } });

const catalogFilters = (
  <>
    <DefaultFilters initiallySelectedFilter="all" />
    <HasPipelinePicker />
  </>
);

const routes = (
  <FlatRoutes>
    <Route path="/" element={<Navigate to="catalog" />} />
    <Route
      path="/catalog"
      element={<CatalogIndexPage pagination filters={catalogFilters} />}
    />
    <Route
      path="/catalog/:namespace/:kind/:name"
      element={<CatalogEntityPage />}
    >
      {entityPage}
    </Route>
    <Route path="/promotions" element={<PromotionsPage />} />
  </FlatRoutes>
);

/** Example app that uses the legacy frontend system. */
export default app.createRoot(
  <>
    <AlertDisplay />
    <OAuthRequestDialog />
    <SignalsDisplay />
    <AppRouter>
      <Root>{routes}</Root>
    </AppRouter>
  </>,
);
