/*
 * The only module that imports Backstage's alpha APIs, so that an upstream
 * change takes one edit.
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
export { policyExtensionPoint } from '@backstage/plugin-permission-node/alpha';

/**
 * Read from both entry points, because `@backstage/plugin-catalog-node` exports
 * it from `/alpha` before version 2.
 */
export const { catalogProcessingExtensionPoint } = {
  ...(catalogAlpha as object),
  ...catalog,
};
