import { until } from '@promotions/testkit/engine';
import { Repository } from './Repository';
import { StageName } from './setup';
import { findVersions, parseMinor, Past, Truth } from './truth';
import { Deployer } from './Deployer';

const PODS = { apiVersion: 'v1', plural: 'pods' };
const DEPLOYMENTS = { apiVersion: 'apps/v1', plural: 'deployments' };
const REPLICA_SETS = { apiVersion: 'apps/v1', plural: 'replicasets' };
export const ROLLOUTS = {
  apiVersion: 'argoproj.io/v1alpha1',
  plural: 'rollouts',
};

interface Pod {
  metadata: { labels: Record<string, string>; deletionTimestamp?: string };
  spec: { containers: Array<{ image: string }> };
  status: {
    conditions?: Array<{
      type: string;
      status: string;
      lastTransitionTime: string;
    }>;
  };
}

/** A Deployment, a Rollout or a ReplicaSet. */
interface Workload {
  metadata: Record<'labels' | 'annotations', Record<string, string>>;
  spec: { replicas?: number; template: Pick<Pod, 'metadata' | 'spec'> };
  status?: {
    conditions?: Array<{ reason?: string }>;
    abort?: boolean;
    pauseConditions?: object[];
  };
}

const readVersion = ({ spec }: Pick<Pod, 'spec'>) =>
  findVersions(spec.containers[0].image)[0];

const findReadyCondition = ({ status }: Pod) =>
  status.conditions?.find(it => it.type === 'Ready' && it.status === 'True');

/** One stage's namespace, as a user of its deployment tool and of `kubectl` sees and changes them. */
export class Stage {
  readonly past: Past = {
    readyAt: new Map(),
    committedAt: new Map(),
    rolledBack: new Set(),
    aborted: new Set(),
    templates: [],
    released: new Set(),
    missedDeadline: new Set(),
    unready: new Set(),
  };
  /** The name of the tool's object and of its namespace. */
  readonly application: string;
  readonly #kind: typeof DEPLOYMENTS;

  constructor(
    readonly name: StageName,
    service: string,
    hasRollout: boolean,
    private readonly repository: Repository,
    private readonly deployer: Deployer,
  ) {
    this.application = `${service}-${name}`;
    this.#kind = hasRollout ? ROLLOUTS : DEPLOYMENTS;
  }

  /** Reads git and the cluster, and adds what it finds to `past`. */
  async read(): Promise<Truth> {
    const [log, { spec, status }, { items }] = await Promise.all([
      this.repository.readLog(this.name),
      this.#getWorkload(),
      this.#namespace.list<Pod>(PODS),
    ]);
    const live = items.filter(it => !it.metadata.deletionTimestamp);
    const own = live.filter(it => it.metadata.labels.app === 'web');
    const inTemplate = readVersion(spec.template);
    this.#recordPods(own);
    this.#recordLog(log);
    this.#recordTemplate(inTemplate, log.at(-1)!.version);
    const isPaused = Boolean(status?.pauseConditions?.length);
    if (status?.abort) {
      this.past.aborted.add(inTemplate);
    }
    return {
      inGit: log.at(-1)!.version,
      inTemplate,
      replicas: spec.replicas ?? 1,
      pods: own
        .map(it => ({
          version: readVersion(it),
          isReady: Boolean(findReadyCondition(it)),
        }))
        .sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b))),
      isNeighborReady: live.every(
        it => own.includes(it) || findReadyCondition(it),
      ),
      isPastDeadline: status?.conditions?.some(
        it => it.reason === 'ProgressDeadlineExceeded',
      ),
      canary: status?.abort ? 'aborted' : (isPaused && 'paused') || undefined,
    };
  }

  /** Takes a state that has lasted, because every rollout has unready pods for a moment. */
  recordUnready({ pods, inTemplate, isNeighborReady }: Truth): void {
    if (!isNeighborReady || pods.some(it => !it.isReady)) {
      this.past.unready.add(inTemplate);
    }
  }

  refresh(): Promise<void> {
    return this.deployer.refresh(this.application);
  }

  sync(): Promise<void> {
    return this.deployer.sync(this.application);
  }

  findRollback() {
    return this.deployer.findRollback(this.application);
  }

  setImage(value: string): Promise<void> {
    const path = '/spec/template/spec/containers/0/image';
    return this.#patch([{ op: 'replace', path, value }]);
  }

  /** Returns the pod template of the previous revision, if there is one. */
  async findPreviousTemplate() {
    const { items } = await this.#namespace.list<Workload>(REPLICA_SETS, {
      labelSelector: 'app=web',
    });
    const readRevision = ({ metadata: { annotations } }: Workload) =>
      Number(
        annotations['deployment.kubernetes.io/revision'] ??
          annotations['rollout.argoproj.io/revision'],
      );
    items.sort((a, b) => readRevision(a) - readRevision(b));
    return items.at(-2)?.spec.template;
  }

  /** Does what `kubectl rollout undo` does. */
  async undo(): Promise<void> {
    const value = (await this.findPreviousTemplate())!;
    // Removes the hash that the controller has added.
    value.metadata.labels = { app: 'web' };
    await this.#patch([{ op: 'replace', path: '/spec/template', value }]);
  }

  /** Does what `kubectl rollout restart` does, or its counterpart for a Rollout. */
  restart(): Promise<void> {
    const now = new Date().toISOString();
    const annotations = { 'kubectl.kubernetes.io/restartedAt': now };
    return this.#patch({
      spec:
        this.#kind === ROLLOUTS
          ? { restartAt: now }
          : { template: { metadata: { annotations } } },
    });
  }

  /** Deletes the workload, and creates it again. */
  async recreate(): Promise<void> {
    const { metadata, spec } = await this.#getWorkload();
    const { labels, annotations } = metadata;
    await this.#namespace.delete(this.#kind, 'web');
    await until(
      async () =>
        (await this.#namespace.list(PODS, { labelSelector: 'app=web' })).items
          .length === 0,
    );
    await this.#namespace.create(this.#kind, {
      metadata: { name: 'web', labels, annotations },
      spec,
    });
  }

  scale(replicas: number): Promise<void> {
    return this.#patch({ spec: { replicas } });
  }

  /** Does what `kubectl argo rollouts promote` does. */
  resumeCanary(): Promise<void> {
    return this.#patch({ status: { pauseConditions: null } }, 'status');
  }

  /** Does what `kubectl argo rollouts abort` does. */
  abortCanary(): Promise<void> {
    return this.#patch({ status: { abort: true } }, 'status');
  }

  #recordPods(pods: Pod[]) {
    const { readyAt } = this.past;
    for (const pod of pods) {
      const ready = findReadyCondition(pod);
      if (ready) {
        const version = readVersion(pod);
        const at = Date.parse(ready.lastTransitionTime) / 1000;
        readyAt.set(version, Math.min(at, readyAt.get(version) ?? at));
      }
    }
  }

  #recordTemplate(version: string, inGit: string) {
    const { templates, released } = this.past;
    const last = templates.at(-1);
    if (last && version === inGit && !templates.includes(version)) {
      released.add(version);
    }
    if (version !== last) {
      this.#recordMove(last ?? version, version);
      templates.push(version);
    }
  }

  #recordLog(log: Array<{ version: string; at: number }>) {
    log.forEach(({ version, at }, n) => {
      if (!this.past.committedAt.has(version)) {
        this.past.committedAt.set(version, at);
      }
      this.#recordMove(log[n - 1]?.version ?? version, version);
    });
  }

  /** A move from 1.3.0 to 1.1.0 also rolls back 1.2.0, which may have served until then. */
  #recordMove(from: string, to: string) {
    for (let minor = parseMinor(from); minor > parseMinor(to); minor--) {
      this.past.rolledBack.add(`1.${minor}.0`);
    }
  }

  async #patch(patch: object, subresource?: 'status') {
    await this.#getWorkload();
    await this.#namespace.patch(this.#kind, 'web', patch, { subresource });
  }

  /** Waits for the first sync to create it. */
  #getWorkload() {
    return until(() => this.#namespace.get<Workload>(this.#kind, 'web'));
  }

  get #namespace() {
    return this.deployer.plane.admin(this.application);
  }
}
