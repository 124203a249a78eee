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
  StreamRegistry,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { AnnotationGenerator } from './annotations/AnnotationGenerator';
import {
  readAnnotationSettings,
  readStageTable,
  readWorkloadSettings,
} from './annotations/settings';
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
import { CutMonitor } from './watch/CutMonitor';
import { Watches } from './watch/Watches';
import { workloadSource } from './workloads/workloadSource';
import { WorkloadProbe } from './argocd/WorkloadProbe';
import { ArgoCdSource } from './annotations/ArgoCdSource';
import { MemberSource } from './annotations/MemberSource';
import { allowAnnotatedWorkloads } from './annotations/workloadGrant';
import { KubernetesSource } from './annotations/KubernetesSource';
import { AccessRule, kubernetesCondition } from './workloads/condition';
import { readDestinations } from './workloads/destinations';
import { ToolWorkloads } from './workloads/ToolWorkloads';
import { WorkloadReader } from './workloads/WorkloadReader';
import { WorkloadWatches } from './workloads/WorkloadWatches';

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
        const services = { auth, discovery, logger };
        const clusters = new Clusters(services, settings);
        if (settings.credentials.length > 0) {
          const stopped = new AbortController();
          lifecycle.addShutdownHook(() => stopped.abort());
          // Run after all plugins have started, without delaying startup.
          rootLifecycle.addStartupHook(
            () => void clusters.checkCredentials(stopped.signal),
          );
        }
        promotions.addConditionSource(workloadSource(clusters));

        const internal = promotions as typeof promotions &
          GeneratorRegistry &
          StreamRegistry;
        const monitor = new CutMonitor(logger);
        internal.addStreamMonitor(monitor);
        const watches = new Watches(clusters, logger, { monitor });
        lifecycle.addShutdownHook(() => watches.stop());
        const instances = readInstances(config).map(
          it => new ArgoCdInstance(it, logger, { monitor }),
        );
        instances.forEach(it => lifecycle.addShutdownHook(() => it.stop()));
        const transports = routeTransports(
          kubernetesTransport(watches),
          clusters,
          instances,
        );
        const addresses = readArgoCdAddresses(config);
        const started = <T extends { stop(): void | Promise<void> }>(
          part: T,
        ) => {
          lifecycle.addShutdownHook(() => part.stop());
          return part;
        };
        const account = started(new WorkloadWatches(clusters, logger, monitor));
        const reader = started(new WorkloadReader([account], logger));
        const toolWorkloads = new ToolWorkloads(
          reader,
          readDestinations(config),
        );
        const details = {
          canaries: new Canaries(instances),
          workloads: new WorkloadProbe(instances, toolWorkloads),
        };
        let argoCd: ConditionSource = argoCdCondition(
          transports.preferred,
          addresses,
          details,
        );

        const table = readStageTable(config);
        const sources: MemberSource[] = [];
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
          sources.push(new ArgoCdSource(annotations, allowed));
        }
        let annotated: AccessRule | undefined;
        const selection = readWorkloadSettings(config);
        if (selection) {
          // Prefer the Kubernetes plugin's shared account. A credential of Promotions may cover
          // only one team's namespaces, and adding it must not break the other teams' boards.
          const asPlugin = new Clusters(services, {
            ...settings,
            prefersSharedAccount: true,
          });
          const shared =
            settings.credentials.length > 0
              ? started(
                  new WorkloadReader(
                    [
                      started(new WorkloadWatches(asPlugin, logger, monitor)),
                      account,
                    ],
                    logger,
                  ),
                )
              : reader;
          annotated = allowAnnotatedWorkloads(selection, shared);
          sources.push(
            new KubernetesSource(selection, table, clusters, shared),
          );
        }
        if (sources.length > 0) {
          internal.setPipelineGenerator(
            new AnnotationGenerator(sources, table),
          );
        }

        promotions.addConditionSource(
          argoCd,
          fluxCondition(watches, toolWorkloads),
          kubernetesCondition(reader, annotated),
        );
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
