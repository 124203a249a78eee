import { mockServices } from '@backstage/backend-test-utils';
import { kubernetesTransport } from '../argocd/kubernetesTransport';
import { FindTransport } from '../argocd/transport';
import { Clusters } from '../cluster';
import { Watches } from '../watch/Watches';

/** Reaches every cluster through Kubernetes. Pass `Watches` if the test starts any. */
export function overKubernetes(access: Watches | Clusters): FindTransport {
  const watches =
    access instanceof Watches
      ? access
      : new Watches(access, mockServices.logger.mock());
  return async () => kubernetesTransport(watches);
}
