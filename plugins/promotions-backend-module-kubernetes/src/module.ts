import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import {
  ConditionSource,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import {
  assertSameVersion,
  GeneratorRegistry,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { AnnotationGenerator } from './annotations/AnnotationGenerator';
import { readAnnotationSettings } from './annotations/settings';
import { withAnnotationGrant } from './annotations/withAnnotationGrant';
import { argoCdCondition } from './argocd/condition';
import { kubernetesTransport } from './argocd/kubernetesTransport';
import { argoCdSync, argoCdUpdate } from './argocd/steps';
import { readArgoCdAddresses } from './argocd/urls';
import { ArgoCdInstance } from './argocdApi/ArgoCdInstance';
import { routeTransports } from './argocdApi/routing';
import { readInstances } from './argocdApi/settings';
import { Canaries } from './canaries/Canaries';
import { Clusters, readAuthSettings } from './cluster';
import { readAllowances } from './jobs/allowances';
import { kubernetesJob } from './jobs/kubernetesJob';
import { fluxCondition } from './flux/condition';
import { fluxReconcile } from './flux/reconcile';
import { Watches } from './watch/Watches';
import { workloadSource } from './workloads/workloadSource';
import { WorkloadProbe } from './argocd/WorkloadProbe';

/**
 * Adds steps and conditions for the clusters of Backstage's Kubernetes plugin.
 *
 * @public
 */
export const promotionsModuleKubernetes = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'kubernetes',
  register(reg) {
    assertSameVersion();
    reg.registerInit({
      deps: {
        auth: coreServices.auth,
        config: coreServices.rootConfig,
        discovery: coreServices.discovery,
        lifecycle: coreServices.lifecycle,
        logger: coreServices.logger,
        promotions: promotionsExtensionPoint,
        rootLifecycle: coreServices.rootLifecycle,
      },
      async init({
        auth,
        config,
        discovery,
        lifecycle,
        logger,
        promotions,
        rootLifecycle,
      }) {
        const settings = readAuthSettings(config);
        const clusters = new Clusters({ auth, discovery, logger }, settings);
        if (settings.credentials.length > 0) {
          const stopped = new AbortController();
          lifecycle.addShutdownHook(() => stopped.abort());
          // Run after all plugins have started, without delaying startup.
          rootLifecycle.addStartupHook(
            () => void clusters.checkCredentials(stopped.signal),
          );
        }
        promotions.addConditionSource(workloadSource(clusters));

        const watches = new Watches(clusters, logger);
        lifecycle.addShutdownHook(() => watches.stop());
        const instances = readInstances(config).map(
          it => new ArgoCdInstance(it, logger),
        );
        instances.forEach(it => lifecycle.addShutdownHook(() => it.stop()));
        const transports = routeTransports(
          kubernetesTransport(watches),
          clusters,
          instances,
        );
        const addresses = readArgoCdAddresses(config);
        const workloads = new WorkloadProbe(instances);
        lifecycle.addShutdownHook(() => workloads.stop());
        const details = { canaries: new Canaries(instances), workloads };
        let argoCd: ConditionSource = argoCdCondition(
          transports.preferred,
          addresses,
          details,
        );
        const annotations = readAnnotationSettings(config);
        if (annotations) {
          const allowed = instances.filter(({ name }) =>
            annotations.instances.includes(name),
          );
          const api = argoCdCondition(transports.api, addresses, details);
          argoCd = withAnnotationGrant(
            { granted: argoCd, api },
            annotations,
            allowed,
          );
          (
            promotions as typeof promotions & GeneratorRegistry
          ).setPipelineGenerator(new AnnotationGenerator(annotations, allowed));
        }
        promotions.addConditionSource(argoCd, fluxCondition(watches));
        promotions.addStepRunner(
          kubernetesJob(clusters, readAllowances(config)),
          argoCdSync(transports.preferred),
          argoCdUpdate(transports.preferred),
          fluxReconcile(clusters, watches),
        );
      },
    });
  },
});
