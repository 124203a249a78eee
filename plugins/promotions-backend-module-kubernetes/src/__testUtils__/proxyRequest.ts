import { ControlPlane } from './ControlPlane';

/** Calls the Kubernetes plugin's proxy as a signed-in user, with the cluster's shared account. */
export async function proxyRequest(
  plane: ControlPlane,
  request: { cluster: string; method: string; path: string; body?: object },
): Promise<Response> {
  const { cluster, method, path, body } = request;
  const baseUrl = await plane.discovery.getBaseUrl('kubernetes');
  return fetch(`${baseUrl}/proxy${path}`, {
    method,
    body: body && JSON.stringify(body),
    headers: {
      'backstage-kubernetes-cluster': cluster,
      'content-type':
        method === 'PATCH'
          ? 'application/merge-patch+json'
          : 'application/json',
    },
  });
}
