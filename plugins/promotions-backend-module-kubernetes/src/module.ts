import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { promotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import { argoCdCondition } from './argocd/condition';
import { argoCdSync, argoCdUpdate } from './argocd/steps';
import { Clusters, readCustomAuth } from './cluster';
import { readAllowances } from './jobs/allowances';
import { kubernetesJob } from './jobs/kubernetesJob';
import { fluxCondition } from './flux/condition';
import { fluxReconcile } from './flux/reconcile';
import { Watches } from './watch/Watches';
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
        lifecycle: coreServices.lifecycle,
        logger: coreServices.logger,
        promotions: promotionsExtensionPoint,
      },
      async init({ auth, config, discovery, lifecycle, logger, promotions }) {
        const clusters = new Clusters(
          { auth, discovery },
          readCustomAuth(config),
        );
        promotions.addConditionSource(workloadSource(clusters));

        const watches = new Watches(clusters, logger);
        lifecycle.addShutdownHook(() => watches.stop());
        promotions.addConditionSource(
          argoCdCondition(watches),
          fluxCondition(watches),
        );
        promotions.addStepRunner(
          kubernetesJob(clusters, readAllowances(config)),
          argoCdSync(clusters),
          argoCdUpdate(clusters),
          fluxReconcile(clusters),
        );
      },
    });
  },
});
