import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { Cluster, ClusterError } from '../cluster';
import { Watches } from '../watch/Watches';
import { Application, APPLICATIONS, REFRESH } from './application';
import { toPatch } from './patches';
import { reminder } from './reminder';
import { WATCHED_APPLICATIONS } from './state';
import { isWindowClosed } from './syncWindows';
import { Applications, ArgoCdTransport } from './transport';

/** Reaches Applications as resources of their cluster. */
export function kubernetesTransport(watches: Watches): ArgoCdTransport {
  const { clusters } = watches;
  return {
    read: context => watches.read(context, WATCHED_APPLICATIONS),
    select: context => watches.select(context, WATCHED_APPLICATIONS),
    isWindowClosed({ config, signal }, { unsynced }) {
      // Reading the Application needed a grant. Argo CD's own namespace needs none,
      // because the report reveals only whether that Application's window is closed.
      const namespace = unsynced.controllerNamespace || config.namespace;
      const cluster = clusters.configured({ ...config, namespace }, signal);
      return isWindowClosed(cluster, unsynced);
    },
    async requestComparison(context, { isRefreshing }) {
      const { config, logger } = context;
      const cluster = await clusters.connect(context, config);
      const annotations = isRefreshing ? reminder() : { [REFRESH]: 'normal' };
      try {
        await cluster.patch(APPLICATIONS, config.name, {
          metadata: { annotations },
        });
      } catch (error) {
        // Conditions must also work with a read-only role or grant.
        if (!(error instanceof ClusterError || isTerminal(error))) {
          throw error;
        }
        logger.debug(`Cannot refresh Application ${config.name}. ${error}`);
      }
    },
    connect: async (context, place) =>
      toApplications(await clusters.connect(context, place)),
    wakeOnChange: (context, application) =>
      watches.wakeOnChange(context, WATCHED_APPLICATIONS, application),
    cancelWake: context => watches.cancelWake(context),
  };
}

function toApplications(cluster: Cluster): Applications {
  return {
    get: name => cluster.get<Application>(APPLICATIONS, name),
    list: async labelSelector =>
      (await cluster.list<Application>(APPLICATIONS, { labelSelector })).items,
    assertSyncable: ({ metadata }) =>
      cluster.assertPatchable(APPLICATIONS, metadata.name),
    perform(application, request) {
      const { name, resourceVersion } = application.metadata;
      const patch = toPatch(application, request);
      return cluster.patch<Application>(APPLICATIONS, name, {
        ...patch,
        metadata: { ...patch.metadata, resourceVersion },
      });
    },
  };
}
