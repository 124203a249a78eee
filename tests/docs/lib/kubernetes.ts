import { operations } from '@promotions/backstage-plugin-promotions-common/internal';

/** A Kubernetes object in the documentation. */
export interface ClusterObject {
  apiVersion: string;
  kind: string;
  metadata: {
    name: string;
    namespace: string;
    annotations?: Record<string, string>;
  };
  spec?: any;
  data?: Record<string, string>;
  stringData?: Record<string, string>;
}

/** A webhook request of a controller. */
export interface Notification {
  headers: Record<string, string>;
  body: string;
}

/** The kinds that the documentation uses, by API version. */
const GROUPS: Record<string, string[]> = {
  v1: ['Secret', 'ConfigMap'],
  'notification.toolkit.fluxcd.io/v1beta3': ['Provider', 'Alert'],
  'kustomize.toolkit.fluxcd.io/v1': ['Kustomization'],
  'helm.toolkit.fluxcd.io/v2': ['HelmRelease'],
  'argoproj.io/v1alpha1': ['Application', 'AppProject'],
  'rbac.authorization.k8s.io/v1': [
    'ClusterRole',
    'ClusterRoleBinding',
    'RoleBinding',
  ],
};

export function isClusterObject(value: Record<string, any>): boolean {
  return Object.hasOwn(GROUPS, value.apiVersion);
}

/** @throws Error for an unknown kind, or an invalid name or namespace */
export function checkClusterObject(value: Record<string, any>) {
  const { apiVersion, kind, metadata } = value as ClusterObject;
  if (!GROUPS[apiVersion].includes(kind)) {
    throw new Error(`Unknown kind ${kind} in ${apiVersion}`);
  }
  const names = [
    metadata?.name,
    // Cluster-scoped objects have no namespace.
    ...(kind.startsWith('Cluster') ? [] : [metadata?.namespace]),
  ];
  for (const name of names) {
    if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name ?? '')) {
      throw new Error(`${kind} has an invalid name or namespace`);
    }
  }
}

/** @throws Error if the page has no such object */
export function find(objects: ClusterObject[], kind: string, name?: string) {
  const found = objects.find(
    object =>
      object.kind === kind &&
      (name === undefined || object.metadata.name === name),
  );
  if (!found) {
    throw new Error(`The page has no ${kind} ${name ?? ''}`);
  }
  return found;
}

/** @throws Error unless the URL is the route for deployment events */
export function assertEventsUrl(url: string) {
  const path = `/api/promotions${operations.receiveDeploymentEvent.path}`;
  if (new URL(url).pathname !== path) {
    throw new Error(`${url} is not the route for deployment events`);
  }
}
