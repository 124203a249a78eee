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
  /** If set, the first Deployment's new pod crashes, and the pods with this image keep serving. */
  crashesOver?: string;
  isScaledToZero?: boolean;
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
  const { namespace = 'argocd', health = 'Healthy', crashesOver } = options;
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
  const isSynced =
    before?.operationState.syncResult.resources.map(it => it.images).join() ===
    images.join();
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
  // A Deployment fails only at its deadline, ten minutes after the sync.
  if (crashesOver && health === 'Degraded') {
    const at = new Date(Date.now() - 10 * 60_000).toISOString();
    synced.operationState.finishedAt = at.replace(/\.\d+/, '');
  }
  const status = before && isSynced ? before : synced;
  return {
    ...declared,
    status: {
      ...status,
      ...compare(),
      ...(status.health.status !== health && healthStatus(health)),
      summary: {
        images: options.isScaledToZero
          ? []
          : [crashesOver ?? [], images].flat(),
      },
      resourceHealthSource: 'appTree',
      resources: images.map((image, index) => ({
        ...compare(image).resources[0],
        health:
          index === 0 ? { status: health, message } : { status: 'Healthy' },
      })),
    },
  };
}

/** Returns an item of a list, which has no health for each resource. */
export function toListItem(application: DeployedApplication) {
  const { status } = application;
  const resources = status.resources.map(it => ({ ...it, health: undefined }));
  return { ...application, status: { ...status, resources } };
}
