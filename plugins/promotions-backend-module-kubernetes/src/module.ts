import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import { Clusters } from './cluster';
import { readAllowances } from './jobs/allowances';
import { kubernetesJob } from './jobs/kubernetesJob';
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
        config: coreServices.rootConfig,
        discovery: coreServices.discovery,
        promotions: promotionsExtensionPoint,
      },
      async init({ auth, config, discovery, promotions }) {
        const clusters = new Clusters({ auth, discovery });
        promotions.addConditionSource(workloadSource(clusters));
        promotions.addStepRunner(
          kubernetesJob(clusters, readAllowances(config)),
        );
      },
    });
  },
});
