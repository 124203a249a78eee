import { LoggerService } from '@backstage/backend-plugin-api';
import { SourceContext } from '@promotions/backstage-plugin-promotions-node';
import { Clusters, KubeObject } from '../cluster';
import { ObjectLocation } from './objects';
import { ObjectWatch, WatchedKind } from './ObjectWatch';

/**
 * Maximum number of namespace watches. Further objects are polled at their
 * condition's interval.
 */
const MAX_NAMESPACE_WATCHES = 100;

type Context<T> = Pick<
  SourceContext<T>,
  'config' | 'outbound' | 'signal' | 'watch'
>;

/**
 * Maintains one watch per cluster and resource type, or per namespace if a
 * cluster-wide watch is forbidden.
 */
export class Watches {
  readonly #clusterWatches = new Map<string, ObjectWatch<unknown>>();
  readonly #namespaceWatches = new Map<string, ObjectWatch<unknown>>();
  readonly #stopped = new AbortController();

  constructor(
    readonly clusters: Pick<Clusters, 'connect' | 'configured'>,
    private readonly logger: LoggerService,
  ) {}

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
    const watch = context.watch && this.#watchFor(watched, context.config);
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
    const watch = context.watch && this.#watchFor(watched, context.config);
    return watch && context.watch
      ? watch.select({ namespace, selector }, context.watch, list)
      : list();
  }

  stop() {
    this.#stopped.abort();
  }

  #watchFor<T>(
    watched: WatchedKind<T>,
    { cluster, namespace }: Omit<ObjectLocation, 'name'>,
  ) {
    const clusterWide = this.#watch(watched, cluster);
    return clusterWide?.isForbidden
      ? this.#watch(watched, cluster, namespace)
      : clusterWide;
  }

  #watch<T>(watched: WatchedKind<T>, cluster: string, namespace?: string) {
    const all = namespace ? this.#namespaceWatches : this.#clusterWatches;
    const key = JSON.stringify([cluster, namespace, watched.kind]);
    if (!all.has(key)) {
      // Preview namespaces are short-lived and must not exhaust the limit.
      all.forEach((watch, other) => watch.isIdle && all.delete(other));
    }
    if (!all.has(key) && (!namespace || all.size < MAX_NAMESPACE_WATCHES)) {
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
          signal,
          logger: this.logger,
        }),
      );
    }
    return all.get(key) as ObjectWatch<T> | undefined;
  }
}
