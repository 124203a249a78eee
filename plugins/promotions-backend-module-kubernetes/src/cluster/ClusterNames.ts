import { ListedCluster } from './ClusterAuth';
import { ClusterError } from './errors';

const TTL_MS = 5 * 60_000;
const RETRY_MS = 30_000;

/** Caches the names of the Kubernetes plugin's clusters, also if there is no such plugin. */
export class ClusterNames {
  #names?: string[];
  #firstLoad?: Promise<void>;
  #expiresAt = 0;

  constructor(private readonly list: () => Promise<ListedCluster[]>) {}

  /** @returns undefined if every request to the plugin has failed so far */
  async has(cluster: string): Promise<boolean | undefined> {
    if (performance.now() >= this.#expiresAt) {
      const load = this.#load();
      this.#firstLoad ??= load;
    }
    await this.#firstLoad;
    return this.#names?.includes(cluster);
  }

  async #load() {
    this.#expiresAt = performance.now() + TTL_MS;
    try {
      this.#names = (await this.list()).map(it => it.name);
    } catch (error) {
      if (error instanceof ClusterError && error.status === 404) {
        this.#names ??= [];
      } else {
        this.#expiresAt = performance.now() + RETRY_MS;
      }
    }
  }
}
