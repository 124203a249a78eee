import { Config } from '@backstage/config';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { readList } from '../readList';
import { ClusterError, notKubernetes } from './errors';

/** Those of Backstage that give a service neither credentials nor an error. */
const ANONYMOUS = ['localKubectlProxy', 'aks'];
/** The others of Backstage give a token, which replaces ours, or an error. */
const BUILT_IN = [
  ...ANONYMOUS,
  'aws',
  'azure',
  'google',
  'googleServiceAccount',
  'oidc',
  'serviceAccount',
];
const KEPT_MS = 60_000;

const KEY = 'promotions.kubernetes.customAuth';
const customSchema = z.strictObject({
  authProvider: z.string().min(1),
  clusters: z.array(z.string().min(1)).min(1),
});

/** Where an administrator has allowed a provider that may leave our token in. */
export type CustomAuth = z.output<typeof customSchema>[];

export function readCustomAuth(config: Config): CustomAuth {
  return readList(config, KEY, customSchema);
}

const listSchema = z.object({
  items: z.array(
    z.object({ name: z.string(), authProvider: z.string().default('') }),
  ),
});

/** How the Kubernetes plugin signs in to its clusters. */
export class AuthProviders {
  #clusters: z.infer<typeof listSchema>['items'] = [];
  #until = 0;

  constructor(private readonly custom: CustomAuth) {}

  /**
   * Whether the plugin has no credentials for the cluster, or does not know it.
   *
   * @param list - asks the plugin for its clusters
   * @throws ClusterError where the cluster might get our token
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
    if (found && !this.#allows(cluster, found.authProvider)) {
      throw new ClusterError(
        `The cluster ${cluster} has the custom authProvider ${found.authProvider}. If that gives a client certificate or no token, the cluster would get the Backstage token of Promotions. Ask an administrator to use a built-in provider, or to allow this one in \`${KEY}\`.`,
        { terminal: true },
      );
    }
    return !found || ANONYMOUS.includes(found.authProvider);
  }

  #allows(cluster: string, provider: string): boolean {
    return (
      BUILT_IN.includes(provider) ||
      this.custom.some(
        ({ authProvider, clusters }) =>
          authProvider === provider &&
          clusters.some(pattern => matchesGlob(pattern, cluster)),
      )
    );
  }
}
