import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { ArgoCdTransport, FindTransport } from '../argocd/transport';
import { Clusters } from '../cluster';
import { ApiTransport } from './ApiTransport';
import { ArgoCdInstance } from './ArgoCdInstance';
import { INSTANCES_KEY } from './settings';

/**
 * Chooses the transport of each cluster. `preferred` uses Kubernetes if the
 * Kubernetes plugin lists the cluster, and `api` never does.
 */
export function routeTransports(
  kubernetes: ArgoCdTransport,
  clusters: Pick<Clusters, 'isListed'>,
  instances: ArgoCdInstance[],
): Record<'preferred' | 'api', FindTransport> {
  const apis = new Map(instances.map(it => [it.cluster, new ApiTransport(it)]));
  return {
    async preferred(cluster, write) {
      const api = apis.get(cluster);
      if (!api) {
        return kubernetes;
      }
      // While the Kubernetes plugin is down, it is unknown whether it lists the cluster. If the API
      // would refuse the write, choose Kubernetes, so that the step waits instead of failing.
      const usesKubernetes =
        (await clusters.isListed(cluster)) ??
        (write && api.findWriteRefusal(write));
      return usesKubernetes ? kubernetes : api;
    },
    async api(cluster) {
      const api = apis.get(cluster);
      if (!api) {
        throw new TerminalError(
          `Cluster ${cluster} has no Argo CD instance. Ask an administrator to add it to \`${INSTANCES_KEY}\`.`,
        );
      }
      return api;
    },
  };
}
