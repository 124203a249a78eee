import {
  ClusterError,
  notKubernetes,
  toClusterError,
  ignoreReason,
} from './errors';
import { Kind, KubeObject, objectName, WatchEvent } from './objects';
import {
  requestCluster,
  Call,
  Connection,
  jsonOrText,
  lines,
  readText,
} from './proxy';

type Selectors = { labelSelector?: string; fieldSelector?: string };

interface Page<T> {
  items: T[];
  metadata: { resourceVersion: string; continue?: string };
}

export const MAX_LOG_BYTES = 2 ** 20;

export const PODS: Kind = { apiVersion: 'v1', plural: 'pods' };

/**
 * Kubernetes API client for one namespace or a whole cluster. Failures are
 * thrown as `ClusterError`.
 */
export class Cluster {
  constructor(
    private readonly connection: Connection,
    private readonly namespace?: string,
  ) {}

  /** Returns undefined if the object does not exist. */
  async get<T = KubeObject>(kind: Kind, name: string): Promise<T | undefined> {
    return this.#json<T>(this.#at(kind, name)).catch(ignoreReason('NotFound'));
  }

  async list<T = KubeObject>(
    kind: Kind,
    selectors: Selectors = {},
  ): Promise<{ items: T[]; resourceVersion: string }> {
    const all = { items: [] as T[], resourceVersion: '' };
    for await (const { items, metadata } of this.pages<T>(kind, selectors)) {
      all.items.push(...items);
      all.resourceVersion = metadata.resourceVersion;
    }
    return all;
  }

  /** Like `list`, without holding all objects in memory. */
  async *pages<T = KubeObject>(
    kind: Kind,
    selectors: Selectors = {},
  ): AsyncGenerator<Page<T>> {
    let page: Page<T> | undefined;
    do {
      page = await this.#json<Page<T>>({
        ...this.#at(kind),
        query: { ...selectors, limit: 100, continue: page?.metadata.continue },
      });
      yield page;
    } while (page.metadata.continue);
  }

  async create<T = KubeObject>(kind: Kind, object: object): Promise<T> {
    return this.#json({
      ...this.#at(kind),
      change: { method: 'POST', body: object },
    });
  }

  /**
   * @param patch - an array is sent as a JSON patch, anything else as a merge
   * patch
   */
  async patch<T = KubeObject>(
    kind: Kind,
    name: string,
    patch: object,
    options: { subresource?: 'status' } = {},
  ): Promise<T> {
    const type = `application/${
      Array.isArray(patch) ? 'json' : 'merge'
    }-patch+json`;
    return this.#json({
      ...this.#at(kind, name, options.subresource),
      change: { method: 'PATCH', body: patch, type },
    });
  }

  /** Throws if a patch would be refused. Changes nothing. */
  async assertPatchable(kind: Kind, name: string): Promise<void> {
    await this.#json({
      ...this.#at(kind, name),
      query: { dryRun: 'All' },
      change: {
        method: 'PATCH',
        body: {},
        type: 'application/merge-patch+json',
      },
    });
  }

  /**
   * Also deletes dependents. By default, deleting a Job would orphan its pods.
   */
  async delete(kind: Kind, name: string): Promise<void> {
    await this.#json({
      ...this.#at(kind, name),
      change: { method: 'DELETE', body: { propagationPolicy: 'Background' } },
    }).catch(ignoreReason('NotFound'));
  }

  async logs(
    pod: string,
    options: {
      container?: string;
      tailLines?: number;
      timestamps?: boolean;
      sinceTime?: string;
    },
  ): Promise<string> {
    return this.#text({
      ...this.#at(PODS, pod, 'log'),
      query: { ...options, limitBytes: MAX_LOG_BYTES },
      // An unreachable node must not use up the time needed to delete its pod.
      timeoutMs: 10_000,
    });
  }

  /**
   * Yields watch events until the server closes the connection. Connections are
   * short, because the proxy does not report a lost cluster.
   *
   * @throws ClusterError, with status 410 if the caller must list again
   */
  async *watch<T = KubeObject>(
    kind: Kind,
    options: Selectors & { resourceVersion: string; timeoutSeconds?: number },
  ): AsyncGenerator<WatchEvent<T>> {
    const { cluster, clusterAuth } = this.connection;
    const { timeoutSeconds = 60 } = options;
    const call: Call = {
      ...this.#at(kind),
      query: {
        ...options,
        timeoutSeconds,
        watch: true,
        allowWatchBookmarks: true,
      },
      timeoutMs: (timeoutSeconds + 10) * 1000,
    };
    for await (const line of lines(
      cluster,
      requestCluster(this.connection, call),
    )) {
      const event = this.#read<
        WatchEvent<T> | { type: 'ERROR'; object: { code: number } }
      >(line, 'object');
      if (event.type === 'ERROR') {
        throw toClusterError(cluster, {
          status: event.object.code,
          body: event.object,
          about: call.about,
          ownCredential: clusterAuth.hasCredential(cluster),
        });
      }
      yield event;
    }
  }

  #at({ apiVersion, plural }: Kind, name?: string, subresource?: string): Call {
    const { namespace } = this;
    const parts = [
      ...(namespace === undefined ? [] : ['namespaces', namespace]),
      plural,
      name,
      subresource,
    ].filter(part => part !== undefined);
    // Encoding is not enough: `..` would still escape the namespace.
    const invalid = parts.find(part => !objectName.safeParse(part).success);
    if (invalid !== undefined) {
      throw new ClusterError(
        `${JSON.stringify(invalid)} is not a valid Kubernetes name.`,
        { terminal: true },
      );
    }
    const root = apiVersion.includes('/') ? 'apis' : 'api';
    return {
      path: `/${root}/${apiVersion}/${parts.join('/')}`,
      about: `${plural} of ${apiVersion}`,
    };
  }

  #text(call: Call): Promise<string> {
    return readText(
      this.connection.cluster,
      requestCluster(this.connection, call),
    );
  }

  async #json<T>(call: Call): Promise<T> {
    return this.#read(await this.#text(call), 'metadata');
  }

  /** @param key - a field that every such Kubernetes response has */
  #read<T>(text: string, key: string): T {
    const value = jsonOrText(text);
    if (!(key in Object(value))) {
      throw notKubernetes(this.connection.cluster, 200);
    }
    return value as T;
  }
}
