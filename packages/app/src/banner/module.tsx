import {
  coreExtensionData,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import promotionsPlugin from '@promotions/backstage-plugin-promotions';
import { DemoBanner } from './DemoBanner';

const { reactElement } = coreExtensionData;

/** Adds the demo's banner above the pages of Promotions. */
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
  ],
});
