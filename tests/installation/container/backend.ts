/* A backend that runs from this repository's source, for the container test. */
import { createBackend } from '@backstage/backend-defaults';

const backend = createBackend();
backend.add(import('@backstage/plugin-catalog-backend'));
backend.add(import('@promotions/backstage-plugin-promotions-backend'));
backend.add(
  import('@promotions/backstage-plugin-promotions-backend-module-git'),
);
backend.add(
  import('@promotions/backstage-plugin-promotions-backend-module-helm'),
);
backend.start();
