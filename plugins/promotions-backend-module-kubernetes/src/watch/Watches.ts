import { LoggerService } from '@backstage/backend-plugin-api';
import {
  SourceContext,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import {
  WakeContext,
  WatchHandle,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Clusters, KubeObject } from '../cluster';
import { clusterName } from '../cluster/errors';
import { CutMonitor } from './CutMonitor';
import { ObjectLocation } from './objects';
import { WatchedKind } from './ObjectIndex';
import { ObjectWatch } from './ObjectWatch';

/**
 * Maximum number of namespace watches. Further objects are polled at their
 * condition's interval.
 */
const MAX_NAMESPACE_WATCHES = 100;

/** A step that a watch will wake still polls, in case its replica stops. */
export const WATCHED_POLL_MS = 30_000;

type Context<T> = Pick<SourceContext<T>, 'config' | 'outbound' | 'signal'> & {
  watch?: WatchHandle;
};

/**
 * Maintains one watch per cluster and resource type, or per namespace if a
 * cluster-wide watch is forbidden.
 */
export class Watches {
  readonly #clusterWatches = new Map<string, ObjectWatch<unknown>>();
  readonly #namespaceWatches = new Map<string, ObjectWatch<unknown>>();
  readonly #stopped = new AbortController();
  readonly #monitor: CutMonitor;

  constructor(
    readonly clusters: Pick<Clusters, 'connect' | 'configured'>,
    private readonly logger: LoggerService,
    private readonly options: {
      maxNamespaceWatches?: number;
      expectsRefusals?: boolean;
      monitor?: CutMonitor;
    } = {},
  ) {
    this.#monitor = options.monitor ?? new CutMonitor(logger);
  }

  /** @returns undefined if the object does not exist */
  async read<T>(
    context: Context<ObjectLocation>,
    watched: WatchedKind<T>,
  ): Promise<T | undefined> {
    const { cluster, namespace, name } = context.config;
    // Check on every read: pipelines share the cache, but not their grants.
    const granted = await this.clusters.connect(context, {
      cluster,
      namespace,
      name,
    });
    const get = async () => {
      const object = await granted.get<KubeObject>(watched.kind, name);
      return object && watched.stateOf(object);
    };
    const watch = await this.#watchForProbe(watched, context);
    return watch && context.watch
      ? watch.read({ namespace, name }, context.watch, get)
      : get();
  }

  /**
   * Returns the names of the matching objects. Reading each still requires a
   * grant.
   */
  async select<T>(
    context: Context<Omit<ObjectLocation, 'name'> & { selector: string }>,
    watched: WatchedKind<T>,
  ): Promise<string[]> {
    const { cluster, namespace, selector } = context.config;
    const granted = await this.clusters.connect(context, {
      cluster,
      namespace,
      selector,
    });
    const list = async () => {
      const { items } = await granted.list(watched.kind, {
        labelSelector: selector,
      });
      return items
        .filter(({ metadata }) => !metadata.deletionTimestamp)
        .map(({ metadata }) => metadata.name);
    };
    const watch = await this.#watchForProbe(watched, context);
    return watch && context.watch
      ? watch.select({ namespace, selector }, context.watch, list)
      : list();
  }

  /**
   * Wakes a waiting step when an object that it has read changes.
   *
   * @returns false if the step must poll instead
   */
  async wakeOnChange<T>(
    context: StepContext<Pick<ObjectLocation, 'cluster'>> & WakeContext,
    watched: WatchedKind<T>,
    { metadata }: KubeObject,
  ): Promise<boolean> {
    const { wake, config, idempotencyKey } = context;
    const place = { cluster: config.cluster, namespace: metadata.namespace! };
    const watch = wake && (await this.#connect(watched, place));
    if (!wake || !watch?.isLive) {
      return false;
    }
    watch.index.wakeOnChange(metadata, idempotencyKey, wake);
    return true;
  }

  /** Called when a step runs, so that its own changes do not wake it again. */
  cancelWake({ idempotencyKey }: { idempotencyKey: string }): void {
    this.#indexes().forEach(it => it.cancelWake(idempotencyKey));
  }

  /** Wakes the waiting steps, so that another replica or the next start takes them over. */
  async stop() {
    this.#stopped.abort();
    await Promise.all(this.#indexes().map(it => it.wakeAll()));
  }

  /**
   * Starts a watch if necessary, and waits for its first list. It checks no grant.
   *
   * @returns undefined above the limit of namespace watches
   */
  async open<T>(
    watched: WatchedKind<T>,
    { cluster, namespace }: { cluster: string; namespace?: string },
  ): Promise<ObjectWatch<T> | undefined> {
    const watch = this.#watch(watched, cluster, namespace);
    await watch?.connect();
    return watch;
  }

  #indexes() {
    return [this.#clusterWatches, this.#namespaceWatches]
      .flatMap(it => [...it.values()])
      .map(it => it.index);
  }

  async #watchForProbe<T>(
    watched: WatchedKind<T>,
    context: Context<Omit<ObjectLocation, 'name'>>,
  ) {
    const watch =
      context.watch && (await this.#connect(watched, context.config));
    if (!watch) {
      context.watch?.onRead?.(false);
    }
    return watch;
  }

  async #connect<T>(
    watched: WatchedKind<T>,
    { cluster, namespace }: Omit<ObjectLocation, 'name'>,
  ) {
    const clusterWide = await this.open(watched, { cluster });
    return clusterWide?.isForbidden
      ? this.open(watched, { cluster, namespace })
      : clusterWide;
  }

  #watch<T>(watched: WatchedKind<T>, cluster: string, namespace?: string) {
    const { maxNamespaceWatches = MAX_NAMESPACE_WATCHES, expectsRefusals } =
      this.options;
    const all = namespace ? this.#namespaceWatches : this.#clusterWatches;
    const key = JSON.stringify([cluster, namespace, watched.kind]);
    if (!all.has(key)) {
      // Preview namespaces are short-lived and must not exhaust the limit.
      all.forEach((watch, other) => watch.isIdle && all.delete(other));
    }
    if (!all.has(key) && (!namespace || all.size < maxNamespaceWatches)) {
      const signal = AbortSignal.any([this.#stopped.signal]);
      all.set(
        key,
        new ObjectWatch({
          ...watched,
          cluster: this.clusters.configured({ cluster, namespace }, signal),
          scope: `${
            namespace ? `namespace ${namespace} in ` : ''
          }cluster ${cluster}`,
          hasFallback: !namespace,
          expectsRefusals,
          cuts: this.#monitor.createCounter(
            clusterName({ cluster }),
            "its API server and for Backstage's `/api/kubernetes/proxy`",
          ),
          signal,
          logger: this.logger,
        }),
      );
    }
    return all.get(key) as ObjectWatch<T> | undefined;
  }
}
