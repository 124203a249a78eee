import { operations } from '@promotions/backstage-plugin-promotions-common/engine';

/** An object as the documentation shows it for a cluster. */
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

/** What a controller sends, and with which headers. */
export interface Notification {
  headers: Record<string, string>;
  body: string;
}

/** Kinds of what is set up in clusters, by their API groups. */
const GROUPS: Record<string, string[]> = {
  v1: ['Secret', 'ConfigMap'],
  'notification.toolkit.fluxcd.io/v1beta3': ['Provider', 'Alert'],
  'argoproj.io/v1alpha1': ['Application'],
  'rbac.authorization.k8s.io/v1': [
    'ClusterRole',
    'ClusterRoleBinding',
    'RoleBinding',
  ],
};

export function isOfCluster(value: Record<string, any>): boolean {
  return Object.hasOwn(GROUPS, value.apiVersion);
}

/** @throws Error when it is nothing that a cluster knows */
export function checkClusterObject(value: Record<string, any>) {
  const { apiVersion, kind, metadata } = value as ClusterObject;
  if (!GROUPS[apiVersion].includes(kind)) {
    throw new Error(`There is no ${kind} in ${apiVersion}`);
  }
  const names = [
    metadata?.name,
    // Those of a cluster are in none.
    ...(kind.startsWith('Cluster') ? [] : [metadata?.namespace]),
  ];
  for (const name of names) {
    if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name ?? '')) {
      throw new Error(`${kind} has no proper name and namespace`);
    }
  }
}

/** @throws Error where the page has none */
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

/** @throws Error where events are not received there */
export function assertOurs(address: string) {
  const path = `/api/promotions${operations.receiveDeploymentEvent.path}`;
  if (new URL(address).pathname !== path) {
    throw new Error(`${address} is not where events are received`);
  }
}
