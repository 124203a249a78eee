import { LoggerService } from '@backstage/backend-plugin-api';
import { Config } from '@backstage/config';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { readList } from '../readList';
import { Credential, loadToken, readCredentials } from './credentials';
import {
  ClusterError,
  CREDENTIALS_KEY,
  credentialRequired,
  isClientSideProvider,
} from './errors';

/** Built-in providers for which the proxy replaces the caller's token with its own. */
const SERVER_SIDE_PROVIDERS = [
  'aws',
  'azure',
  'googleServiceAccount',
  'serviceAccount',
];
const CACHE_TTL_MS = 60_000;

const CUSTOM_AUTH_KEY = 'promotions.kubernetes.customAuth';
const customAuthSchema = z.strictObject({
  authProvider: z.string().min(1),
  clusters: z.array(z.string().min(1)).min(1),
});

export interface AuthSettings {
  credentials: Credential[];
  /** Custom providers that an administrator trusts with our Backstage token. */
  customAuth: z.output<typeof customAuthSchema>[];
  /** Uses `credentials` only for clusters whose shared account needs a signed-in user or is not trusted. */
  prefersSharedAccount?: boolean;
}

export function readAuthSettings(config: Config): AuthSettings {
  return {
    credentials: readCredentials(config),
    customAuth: readList(config, CUSTOM_AUTH_KEY, customAuthSchema),
  };
}

/** A cluster as the Kubernetes plugin lists it. */
export interface ListedCluster {
  name: string;
  authProvider: string;
}

/** Decides which credential a request to a cluster carries. */
export class ClusterAuth {
  readonly #settings: AuthSettings;
  readonly #warnings = new Set<string>();
  #clusters: ListedCluster[] = [];
  #expiresAt = 0;

  constructor(
    settings: AuthSettings,
    private readonly logger?: LoggerService,
  ) {
    this.#settings = settings;
  }

  hasCredential(cluster: string): boolean {
    return this.#credentialOf(cluster) !== undefined;
  }

  /**
   * Returns the token for `Backstage-Kubernetes-Authorization`. With
   * `undefined`, the proxy adds the shared credential. An empty token sends no
   * credential, where the proxy would otherwise forward our Backstage token.
   *
   * @throws ClusterError if no credential works, or one could leak
   */
  async tokenFor(request: {
    cluster: string;
    isWrite: boolean;
    listClusters(): Promise<ListedCluster[]>;
  }): Promise<string | undefined> {
    const { cluster, isWrite } = request;
    const find = () => this.#clusters.filter(({ name }) => name === cluster);
    if (find().length === 0 || this.#expiresAt < performance.now()) {
      this.update(await request.listClusters());
    }
    const [found, duplicate] = find();
    if (!found) {
      // Send the request without a credential, and let the proxy report the unknown cluster.
      return '';
    }
    const credential = this.#credentialOf(cluster);
    if (credential && duplicate) {
      throw new ClusterError(
        `Backstage's Kubernetes plugin has several clusters named ${cluster}, so the token in \`${CREDENTIALS_KEY}\` could reach the wrong one. Ask an administrator to make the name unique.`,
        { terminal: true },
      );
    }
    if (credential) {
      return loadToken(credential);
    }
    const token = this.#sharedToken(cluster, found.authProvider);
    if (isWrite) {
      this.#warnOnce(
        `Promotions is modifying cluster ${cluster} with the Kubernetes plugin's shared account. This is unsafe: every user of that plugin's proxy has the same permissions and can bypass all requirements. Add a token for the cluster to \`${CREDENTIALS_KEY}\`, then make the shared account read-only.`,
      );
    }
    return token;
  }

  /** Caches the plugin's list of clusters, and reports credentials that match none. */
  update(clusters: ListedCluster[]): void {
    this.#clusters = clusters;
    this.#expiresAt = performance.now() + CACHE_TTL_MS;
    for (const { cluster } of this.#settings.credentials) {
      if (!clusters.some(({ name }) => name === cluster)) {
        this.#warnOnce(
          `Unknown cluster \`${cluster}\` in \`${CREDENTIALS_KEY}\`: its token is not used. Use the name that the cluster has in Backstage's Kubernetes plugin.`,
        );
      }
    }
  }

  #credentialOf(cluster: string): Credential | undefined {
    const { credentials, prefersSharedAccount } = this.#settings;
    const { authProvider = '' } =
      this.#clusters.find(it => it.name === cluster) ?? {};
    return prefersSharedAccount && this.#hasSharedAccount(cluster, authProvider)
      ? undefined
      : credentials.find(each => each.cluster === cluster);
  }

  #hasSharedAccount(cluster: string, provider: string): boolean {
    return (
      SERVER_SIDE_PROVIDERS.includes(provider) ||
      this.#settings.customAuth.some(
        ({ authProvider, clusters }) =>
          authProvider === provider &&
          clusters.some(pattern => matchesGlob(pattern, cluster)),
      )
    );
  }

  #sharedToken(cluster: string, provider: string): '' | undefined {
    if (isClientSideProvider(provider)) {
      throw credentialRequired(cluster, provider);
    }
    if (provider === 'localKubectlProxy') {
      return '';
    }
    if (!this.#hasSharedAccount(cluster, provider)) {
      throw new ClusterError(
        `Cluster ${cluster} uses the custom authProvider ${provider}. If it supplies a client certificate or no token, the cluster would receive the Backstage token of Promotions. Ask an administrator to add a token for the cluster to \`${CREDENTIALS_KEY}\`, or to allow the provider in \`${CUSTOM_AUTH_KEY}\`.`,
        { terminal: true },
      );
    }
    return undefined;
  }

  #warnOnce(message: string): void {
    if (!this.#warnings.has(message)) {
      this.#warnings.add(message);
      this.logger?.warn(message);
    }
  }
}
