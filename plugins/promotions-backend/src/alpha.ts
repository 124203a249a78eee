/*
 * What Backstage ships as alpha is imported here and nowhere else, so that a
 * change there is one edit.
 */
import * as catalog from '@backstage/plugin-catalog-node';
import * as catalogAlpha from '@backstage/plugin-catalog-node/alpha';

export {
  actionsRegistryServiceRef,
  metricsServiceRef,
  tracingServiceRef,
  type ActionsRegistryService,
  type MetricsService,
} from '@backstage/backend-plugin-api/alpha';

/** It is alpha before version 2 of its package. */
export const { catalogProcessingExtensionPoint } = {
  ...(catalogAlpha as object),
  ...catalog,
};
