import {
  coreExtensionData,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import promotionsPlugin from '@promotions/backstage-plugin-promotions';
import { Box } from '@backstage/ui';
import { useLocation } from 'react-router-dom';
import { DemoBanner } from './DemoBanner';

const { reactElement } = coreExtensionData;

/** The component that the demo opens on, as `app/routes` in app-config.yaml redirects. */
const FIRST_COMPONENT = '/component/orders/';

function FirstTabBanner() {
  return useLocation().pathname.includes(FIRST_COMPONENT) ? (
    <Box mb="3">
      <DemoBanner />
    </Box>
  ) : null;
}

/** Adds the demo's banner above the pages of Promotions, and to the tab that the demo opens on. */
export const bannerModule = createFrontendModule({
  pluginId: 'promotions',
  extensions: [
    promotionsPlugin.getExtension('page:promotions').override({
      factory(originalFactory) {
        const page = originalFactory();
        return [
          ...page,
          reactElement(
            <>
              <DemoBanner />
              {page.get(reactElement)}
            </>,
          ),
        ];
      },
    }),
    promotionsPlugin.getExtension('entity-content:promotions').override({
      factory(originalFactory) {
        const tab = originalFactory();
        return [
          ...tab,
          reactElement(
            <>
              <FirstTabBanner />
              {tab.get(reactElement)}
            </>,
          ),
        ];
      },
    }),
  ],
});
