/* The backend under test: the catalog, with or without Promotions. */
import { createBackend } from '@backstage/backend-defaults';
import catalogPlugin from '@backstage/plugin-catalog-backend';
import { quickRootLogger } from '@promotions/testkit/logger';
import { serve } from './Child';

let backend: ReturnType<typeof createBackend>;

export const commands = serve({
  async start(withPromotions: boolean) {
    backend = createBackend();
    backend.add(quickRootLogger);
    backend.add(catalogPlugin);
    if (withPromotions) {
      backend.add(import('@promotions/backstage-plugin-promotions-backend'));
      backend.add(
        import('@promotions/backstage-plugin-promotions-backend-module-git'),
      );
      backend.add(
        import('@promotions/backstage-plugin-promotions-backend-module-oci'),
      );
    }
    await backend.start();
  },
  stop: () => backend.stop(),
});
