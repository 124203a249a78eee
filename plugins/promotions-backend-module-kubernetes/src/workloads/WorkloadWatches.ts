import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Cache,
  WatchHandle,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Cluster, Clusters, Kind, KubeObject } from '../cluster';
import { isRefusal } from '../cluster/errors';
import { CutMonitor } from '../watch/CutMonitor';
import { ChangeListener, ObjectQuery } from '../watch/ObjectIndex';
import { REFUSED_RETRY_MS } from '../watch/ObjectWatch';
import { Watches } from '../watch/Watches';
import { WORKLOAD_KINDS, WorkloadKind } from './kinds';
import { toWorkloadState, WorkloadState } from './state';

/** Separate from the limit for Argo CD and Flux, so that workloads cannot push those into polling. */
const MAX_NAMESPACE_WATCHES = 500;

export type WorkloadQuery = ObjectQuery & { cluster: string };

export interface Caller {
  /** A condition, which is probed again when a result changes. */
  watch?: WatchHandle;
  /** Called for each change of any workload that the query's watch covers. */
  onChange?: ChangeListener<WorkloadState>;
  /** Treats a role that allows no watch as a refusal, instead of polling. */
  needsWatch?: boolean;
  signal?: AbortSignal;
}

/** Reads workloads from watches, or directly if the role allows no watch. It checks no grant. */
export class WorkloadWatches {
  readonly #watches: Watches;
  /** Clusters audit each refused request, so it is not repeated for a while. */
  readonly #refusals = new Cache<Error>({ ttlMs: REFUSED_RETRY_MS });

  constructor(
    private readonly clusters: Clusters,
    logger: LoggerService,
    monitor?: CutMonitor,
  ) {
    this.#watches = new Watches(clusters, logger, {
      maxNamespaceWatches: MAX_NAMESPACE_WATCHES,
      expectsRefusals: true,
      monitor,
    });
  }

  /**
   * Returns the matching workloads, except those that are being deleted.
   *
   * @throws ClusterError
   */
  async find(
    kind: WorkloadKind,
    query: WorkloadQuery,
    caller: Caller,
  ): Promise<WorkloadState[]> {
    const all = await this.#find(kind, query, caller).catch(error => {
      // A refusal counts as a live read, because the watch notifies the
      // condition once it is allowed.
      caller.watch?.onRead?.(isRefusal(error));
      throw error;
    });
    return all.filter(it => !it.isDeleting);
  }

  /** Lists objects that are never watched, such as pods. */
  list<T>(kind: Kind, query: WorkloadQuery): Promise<T[]> {
    return this.#request(kind, query, undefined, async cluster => {
      const labelSelector = query.selector;
      return (await cluster.list<T>(kind, { labelSelector })).items;
    });
  }

  /** Whether the account watches the Deployments of the whole cluster. */
  async coversCluster(cluster: string): Promise<boolean> {
    const { watch } = await this.#connect('Deployment', { cluster });
    return watch?.isLive === true;
  }

  stop(): Promise<void> {
    return this.#watches.stop();
  }

  async #find(kind: WorkloadKind, query: WorkloadQuery, caller: Caller) {
    const { watch: condition, onChange, needsWatch, signal } = caller;
    const { watch, isLastResort } = await this.#connect(kind, query);
    if (watch && onChange) {
      watch.index.onChange = onChange;
    }
    const cached = watch?.index.query(query, condition) ?? [];
    if (!watch?.isLive) {
      // Rethrow the watch's error instead of reading directly. Otherwise, each
      // stage of an unreachable cluster would wait for its own timeout.
      if (watch?.error && (isLastResort || needsWatch || !watch.isForbidden)) {
        throw watch.error;
      }
      const found = await this.#read(kind, query, signal);
      condition?.onRead?.(false);
      return found;
    }
    condition?.onRead?.(true);
    if (!condition?.fresh) {
      return cached;
    }
    const names = query.name ? [query.name] : cached.map(it => it.name);
    const all = names.map(name => this.#read(kind, { ...query, name }, signal));
    return (await Promise.all(all)).flat();
  }

  async #connect(
    kind: WorkloadKind,
    { cluster, namespace, name }: WorkloadQuery,
  ) {
    const open = (it: WorkloadKind, scope?: string) =>
      this.#watches.open(
        {
          kind: WORKLOAD_KINDS[it],
          stateOf: object => toWorkloadState(it, object),
          projectsAll: true,
        },
        { cluster, namespace: scope },
      );
    const clusterWide = await open(kind);
    if (!clusterWide?.isForbidden) {
      return { watch: clusterWide };
    }
    // If Deployments can be watched in the whole cluster, the role is cluster-wide
    // and only lacks this kind. A watch per namespace would be refused too.
    if (!name && (await open('Deployment'))?.isLive) {
      return { watch: clusterWide, isLastResort: !clusterWide.mayList };
    }
    return { watch: namespace ? await open(kind, namespace) : clusterWide };
  }

  #read(kind: WorkloadKind, query: WorkloadQuery, signal?: AbortSignal) {
    const type = WORKLOAD_KINDS[kind];
    const { name, selector: labelSelector } = query;
    const project = (it: KubeObject) => toWorkloadState(kind, it);
    return this.#request(type, query, signal, async cluster => {
      if (name) {
        return [(await cluster.get(type, name)) ?? []].flat().map(project);
      }
      const all: WorkloadState[] = [];
      for await (const { items } of cluster.pages(type, { labelSelector })) {
        all.push(...items.map(project));
      }
      return all;
    });
  }

  async #request<T>(
    { plural }: Kind,
    query: WorkloadQuery,
    signal: AbortSignal | undefined,
    send: (cluster: Cluster) => Promise<T>,
  ): Promise<T> {
    const { cluster, namespace, name } = query;
    const key = JSON.stringify([
      cluster,
      namespace,
      plural,
      name ? 'get' : 'list',
    ]);
    const refusal = this.#refusals.get(key);
    if (refusal) {
      throw refusal;
    }
    return send(this.clusters.configured(query, signal)).catch(error => {
      if (isRefusal(error)) {
        this.#refusals.set(key, error);
      }
      throw error;
    });
  }
}
