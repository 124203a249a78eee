/* The part of a new app's backend that Getting started uses, after `promotions install`. */
import { createBackend } from '@backstage/backend-defaults';
import { quickRootLogger } from '@promotions/testkit/logger';
import { demoAuthModule } from '../../../packages/backend/src/demoAuth';

const backend = createBackend();

backend.add(quickRootLogger);
backend.add(import('@backstage/plugin-app-backend'));
backend.add(import('@backstage/plugin-auth-backend'));
backend.add(import('@backstage/plugin-catalog-backend'));
backend.add(import('@backstage/plugin-notifications-backend'));
backend.add(import('@backstage/plugin-permission-backend'));
backend.add(import('@backstage/plugin-signals-backend'));
backend.add(demoAuthModule);

backend.add(import('@promotions/backstage-plugin-promotions-backend'));
backend.add(
  import('@promotions/backstage-plugin-promotions-backend/permission-policy'),
);
backend.add(
  import('@promotions/backstage-plugin-promotions-backend-module-git'),
);
backend.add(
  import('@promotions/backstage-plugin-promotions-backend-module-oci'),
);

backend.start();
