import { z } from 'zod';
import { notKubernetes } from './errors';

/** Those of Backstage that give a service neither credentials nor an error. */
const ANONYMOUS = ['localKubectlProxy', 'aks'];
const KEPT_MS = 60_000;

const listSchema = z.object({
  items: z.array(
    z.object({ name: z.string(), authProvider: z.string().default('') }),
  ),
});

/** How the Kubernetes plugin signs in to its clusters. */
export class AuthProviders {
  #clusters: z.infer<typeof listSchema>['items'] = [];
  #until = 0;

  /**
   * Whether the plugin has no credentials for the cluster, or does not know it.
   *
   * @param list - asks the plugin for its clusters
   */
  async isAnonymous(
    cluster: string,
    list: () => Promise<unknown>,
  ): Promise<boolean> {
    const find = () => this.#clusters.find(({ name }) => name === cluster);
    if (!find() || this.#until < performance.now()) {
      const { data } = listSchema.safeParse(await list());
      if (!data) {
        throw notKubernetes(cluster, 200);
      }
      this.#clusters = data.items;
      this.#until = performance.now() + KEPT_MS;
    }
    const found = find();
    return !found || ANONYMOUS.includes(found.authProvider);
  }
}
