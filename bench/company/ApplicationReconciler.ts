import { Branch } from './Branch';
import { APPLICATIONS, Cluster } from './Cluster';
import { annotationsOf, NAMESPACE } from './recipe';
import { Reconciler, Target } from './SimulatedArgoCd';
import { forEachLimited } from './wait';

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

/** Argo CD's timestamps have no fractions. */
const now = () => new Date().toISOString().replace(/\.\d+/, '');

/**
 * Argo CD as in the recipe, without automated sync: writes each comparison to
 * the Application's status, and performs the refreshes and syncs that steps request.
 */
export class ApplicationReconciler implements Reconciler {
  readonly #stopped = new AbortController();
  #watching?: Promise<void>;

  /** @param applications - by name. Those of a snapshot are recreated, and the map is kept current. */
  constructor(
    private readonly cluster: Cluster,
    private readonly branch: Branch,
    private readonly repoURL: string,
    private readonly applications: Map<string, Application>,
  ) {}

  async start(targets: Target[], enqueue: (target: Target) => void) {
    await forEachLimited(targets, 8, target => this.#create(target));
    const byName = new Map(targets.map(target => [target.name, target]));
    const { signal } = this.#stopped;
    const changes = this.cluster.watch<Application>(APPLICATIONS, signal);
    this.#watching = (async () => {
      for await (const application of changes) {
        if (this.#store(application) && hasRequest(application)) {
          enqueue(byName.get(application.metadata.name)!);
        }
      }
    })();
  }

  async stop() {
    this.#stopped.abort();
    await this.#watching;
  }

  revisionOf({ name }: Target) {
    const { sync, history } = this.applications.get(name)!.status!;
    return sync?.status === 'Synced' ? sync.revision : history.at(-1)?.revision;
  }

  async reconcile(target: Target): Promise<boolean> {
    const application = this.applications.get(target.name)!;
    const { metadata, operation } = application;
    const head = await this.branch.currentHead();
    const synced =
      operation && this.#sync(target, application, operation, head);
    const status = { ...application.status!, ...synced };
    const isRollingOut = status.health.status !== 'Healthy';
    const written = await this.cluster.request<Application>(
      'PATCH',
      `${APPLICATIONS}/${target.name}`,
      {
        ...(hasRequest(application) && {
          metadata: {
            resourceVersion: metadata.resourceVersion,
            annotations: { [REFRESH]: null },
          },
          operation: null,
        }),
        status: {
          ...synced,
          ...(!synced && isRollingOut && healthOf('Healthy')),
          ...this.#compare(target, application, status.summary.images, head),
        },
      },
    );
    if (written) {
      this.#store(written);
    }
    // The rollout of a sync ends with the next reconciliation.
    return written !== undefined && !synced;
  }

  async #create(target: Target): Promise<void> {
    const { name, component, stage } = target;
    const { head } = this.branch;
    const application = {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Application',
      metadata: {
        name,
        namespace: NAMESPACE,
        annotations: annotationsOf(target),
      },
      spec: {
        project: name,
        source: {
          repoURL: this.repoURL,
          targetRevision: 'main',
          path: `${component}/${stage}`,
        },
        destination: {
          server: 'https://kubernetes.default.svc',
          namespace: name,
        },
      },
    };
    const first = { initiatedBy: { username: 'admin' }, sync: {} };
    const status = this.applications.get(name)?.status ?? {
      ...this.#sync(target, application, first, head),
      ...healthOf('Healthy'),
    };
    const created = await this.cluster.request<Application>(
      'POST',
      APPLICATIONS,
      { ...application, status },
    );
    // A conflict means that an earlier controller of this run has created it.
    if (created) {
      this.applications.set(name, created);
    }
  }

  /** Returns false for a version that is not new. */
  #store(application: Application): boolean {
    const { name, resourceVersion } = application.metadata;
    const stored = this.applications.get(name)?.metadata.resourceVersion;
    const isNew = Number(resourceVersion) > Number(stored);
    if (isNew) {
      this.applications.set(name, application);
    }
    return isNew;
  }

  #compare(
    target: Target,
    { spec }: Application,
    images: string[],
    head: string,
  ) {
    const isSynced = images.includes(this.branch.imageAt(target, head));
    const status = isSynced ? 'Synced' : 'OutOfSync';
    const { source, destination } = spec;
    return {
      reconciledAt: now(),
      sync: { status, revision: head, comparedTo: { source, destination } },
      resources: [{ ...deploymentOf(target), status }],
    };
  }

  #sync(
    target: Target,
    { spec: { source }, status }: Application,
    operation: Operation,
    head: string,
  ) {
    const { revision = head } = operation.sync;
    const images = [this.branch.imageAt(target, revision)];
    const at = now();
    const history = status?.history ?? [];
    const result = {
      ...deploymentOf(target),
      images,
      status: 'Synced',
      message: `deployment.apps/${target.component} configured`,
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
      ...healthOf('Progressing'),
      summary: { images },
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
}

function hasRequest({ metadata, operation }: Application): boolean {
  return operation !== undefined || REFRESH in metadata.annotations;
}

function healthOf(status: string) {
  return { health: { status, lastTransitionTime: now() } };
}

function deploymentOf({ name: namespace, component: name }: Target) {
  return { group: 'apps', version: 'v1', kind: 'Deployment', namespace, name };
}
