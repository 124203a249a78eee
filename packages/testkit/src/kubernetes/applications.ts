/* The fields that Argo CD's controller writes to an Application with one Deployment. */

const REFRESH = 'argocd.argoproj.io/refresh';
/** Argo CD's default `revisionHistoryLimit`. */
const MAX_HISTORY = 10;

interface Operation {
  initiatedBy: object;
  sync: { revision?: string };
}

export interface Application {
  metadata: {
    name: string;
    annotations: Record<string, string>;
    resourceVersion?: string;
  };
  spec: { source: object; destination: { namespace: string } };
  operation?: Operation;
  status?: {
    sync?: { status: string; revision: string };
    health: { status: string };
    summary: { images: string[] };
    history: Array<{ id: number; revision: string }>;
  };
}

/** The manifests of an Application at one commit. */
export interface Manifests {
  revision: string;
  /** Name of the Deployment. */
  deployment: string;
  image: string;
}

/** Argo CD's timestamps have no fractions. */
const now = () => new Date().toISOString().replace(/\.\d+/, '');

/** Returns the Application of a stage, as the GitOps recipe declares it. */
export function buildApplication(
  { component, stage }: { component: string; stage: string },
  source: { repoURL: string; path: string },
) {
  const name = `${component}-${stage}`;
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: {
      name,
      namespace: 'argocd',
      annotations: {
        'promotions.entityRef': `component:default/${component}`,
        'promotions.stage': stage,
      },
    },
    spec: {
      project: name,
      source: { ...source, targetRevision: 'main' },
      destination: {
        server: 'https://kubernetes.default.svc',
        namespace: name,
      },
    },
  };
}

/** Whether a sync or a refresh is pending. */
export function hasRequest({ metadata, operation }: Application): boolean {
  return operation !== undefined || REFRESH in metadata.annotations;
}

/** Returns the patch that removes the requests, unless the Application has changed since. */
export function acknowledge({ metadata: { resourceVersion } }: Application) {
  return {
    metadata: { resourceVersion, annotations: { [REFRESH]: null } },
    operation: null,
  };
}

export function healthStatus(status: string) {
  return { health: { status, lastTransitionTime: now() } };
}

/** @param images - those that run in the cluster */
export function comparedStatus(
  application: Application,
  manifests: Manifests,
  images: string[],
) {
  const { revision, image } = manifests;
  const status = images.includes(image) ? 'Synced' : 'OutOfSync';
  const { source, destination } = application.spec;
  return {
    reconciledAt: now(),
    sync: { status, revision, comparedTo: { source, destination } },
    resources: [{ ...deploymentOf(application, manifests), status }],
  };
}

/** Returns the status after a successful sync, whose rollout has just started. */
export function syncedStatus(
  application: Application,
  manifests: Manifests,
  operation: Operation,
) {
  const { revision, deployment, image } = manifests;
  const { source } = application.spec;
  const at = now();
  const history = application.status?.history ?? [];
  const result = {
    ...deploymentOf(application, manifests),
    images: [image],
    status: 'Synced',
    message: `deployment.apps/${deployment} configured`,
    hookPhase: 'Running',
    syncPhase: 'Sync',
  };
  const entry = {
    id: (history.at(-1)?.id ?? -1) + 1,
    revision,
    source,
    initiatedBy: operation.initiatedBy,
    deployStartedAt: at,
    deployedAt: at,
  };
  return {
    ...healthStatus('Progressing'),
    summary: { images: [image] },
    history: [...history, entry].slice(-MAX_HISTORY),
    operationState: {
      operation,
      phase: 'Succeeded',
      message: 'successfully synced (all tasks run)',
      startedAt: at,
      finishedAt: at,
      syncResult: { revision, source, resources: [result] },
    },
  };
}

/** Returns the status after a sync that applied nothing. */
export function failedStatus(
  { spec: { source }, operation }: Application,
  { revision }: Manifests,
  message: string,
) {
  const at = now();
  return {
    operationState: {
      operation,
      phase: 'Failed',
      message,
      startedAt: at,
      finishedAt: at,
      syncResult: { revision, source, resources: [] },
    },
  };
}

function deploymentOf({ spec }: Application, { deployment: name }: Manifests) {
  const { namespace } = spec.destination;
  return { group: 'apps', version: 'v1', kind: 'Deployment', namespace, name };
}
