import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import { Clusters } from './cluster';
import { workloadSource } from './workloads/workloadSource';

/**
 * Steps and conditions for the clusters of Backstage's Kubernetes plugin.
 *
 * @public
 */
export const promotionsModuleKubernetes = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'kubernetes',
  register(reg) {
    reg.registerInit({
      deps: {
        auth: coreServices.auth,
        discovery: coreServices.discovery,
        promotions: promotionsExtensionPoint,
      },
      async init({ auth, discovery, promotions }) {
        const clusters = new Clusters({ auth, discovery });
        promotions.addConditionSource(workloadSource(clusters));
      },
    });
  },
});
