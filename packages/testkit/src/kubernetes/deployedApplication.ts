import { createHash } from 'node:crypto';
import { comparedStatus, healthStatus, syncedStatus } from './applications';

/** An Application with automated sync, and one Deployment for each image. */
export interface ApplicationOptions {
  name: string;
  images: string[];
  /** Defaults to `argocd`. */
  namespace?: string;
  /** Defaults to `default`. */
  project?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  /** Defaults to a namespace with the Application's name, in Argo CD's own cluster. */
  destination?: { name?: string; server?: string; namespace?: string };
  /** Defaults to `Healthy`. */
  health?: string;
  /** The health message of the first Deployment. */
  message?: string;
}

type SyncStatus = ReturnType<typeof syncedStatus>;

export type DeployedApplication = ReturnType<typeof buildDeployedApplication>;

/**
 * Returns the Application after its sync.
 *
 * @param before - its previous status. A sync is added only if the images differ.
 */
export function buildDeployedApplication(
  options: ApplicationOptions,
  before?: SyncStatus,
) {
  const { name, images, labels, annotations = {}, message } = options;
  const { namespace = 'argocd', health = 'Healthy' } = options;
  const declared = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name, namespace, labels, annotations, resourceVersion: '' },
    spec: {
      project: options.project ?? 'default',
      source: {
        repoURL: 'https://git.example.com/acme/deploy.git',
        path: name,
        targetRevision: 'main',
      },
      destination: {
        namespace: name,
        ...(options.destination ?? {
          server: 'https://kubernetes.default.svc',
        }),
      },
      syncPolicy: { automated: {} },
    },
  };
  const application = { ...declared, status: before };
  const isSynced = before?.summary.images.join() === images.join();
  const last = before?.history.at(-1)?.revision ?? name;
  const revision = isSynced
    ? last
    : createHash('sha1').update(`${last} ${images}`).digest('hex');
  const manifests = (image = '') => ({
    revision,
    image,
    deployment: image.replace(/^.*\//, '').replace(/[:@].*/, ''),
  });
  const compare = (image?: string) =>
    comparedStatus(application, manifests(image), [image ?? '']);
  const sync = (image?: string) =>
    syncedStatus(application, manifests(image), {
      initiatedBy: { automated: true },
      sync: { revision },
    });
  const synced = sync();
  synced.operationState.syncResult.resources = images.flatMap(
    image => sync(image).operationState.syncResult.resources,
  );
  const status = before && isSynced ? before : synced;
  return {
    ...declared,
    status: {
      ...status,
      ...compare(),
      ...(status.health.status !== health && healthStatus(health)),
      summary: { images },
      resourceHealthSource: 'appTree',
      resources: images.map((image, index) => ({
        ...compare(image).resources[0],
        health:
          index === 0 ? { status: health, message } : { status: 'Healthy' },
      })),
    },
  };
}

/** Returns each Deployment with one ReplicaSet and one Pod. */
export function buildResourceTree({ status }: DeployedApplication) {
  const nodes = status.resources.flatMap((resource, index) => {
    const { namespace, name, version, health } = resource;
    const chain = [
      { group: 'apps', kind: 'Deployment', name },
      { group: 'apps', kind: 'ReplicaSet', name: `${name}-6d4cf56db6` },
      { kind: 'Pod', name: `${name}-6d4cf56db6-x7k2p` },
    ].map(ref => ({ ...ref, namespace, uid: `${namespace}-${ref.name}` }));
    return chain.map((ref, depth) => ({
      ...ref,
      version,
      health,
      ...(depth > 0 && { parentRefs: [chain[depth - 1]] }),
      ...(ref.kind === 'Pod' && { images: [status.summary.images[index]] }),
    }));
  });
  return nodes.length > 0 ? { nodes } : {};
}

/** Returns an item of a list, which has no health for each resource. */
export function toListItem(application: DeployedApplication) {
  const { status } = application;
  const resources = status.resources.map(it => ({ ...it, health: undefined }));
  return { ...application, status: { ...status, resources } };
}
