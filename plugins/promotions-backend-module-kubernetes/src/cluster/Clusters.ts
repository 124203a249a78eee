import { ClusterPlace } from '@promotions/backstage-plugin-promotions-common';
import {
  Outbound,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { AuthProviders, CustomAuth } from './AuthProviders';
import { Cluster } from './Cluster';
import { ProxyServices } from './proxy';

/** The clusters of Backstage's Kubernetes plugin. */
export class Clusters {
  private readonly services: ProxyServices & { providers: AuthProviders };

  constructor(services: ProxyServices, customAuth: CustomAuth = []) {
    this.services = { ...services, providers: new AuthProviders(customAuth) };
  }

  /** @throws TerminalError unless the stage may reach the place */
  async reach(
    context: {
      outbound: Outbound;
      signal: AbortSignal;
      beforeEffect?(): Promise<void>;
    },
    { cluster, namespace, name }: ClusterPlace,
  ): Promise<Cluster> {
    const { outbound, signal, beforeEffect } = context;
    if (!outbound.cluster) {
      throw new TerminalError(
        'This backend of Promotions cannot grant clusters. Ask an administrator to update it.',
      );
    }
    await outbound.cluster({ cluster, namespace, name });
    return new Cluster(
      { ...this.services, cluster, signal, beforeEffect },
      namespace,
    );
  }

  /** Asks for no grant: only for places that administrators have configured. */
  configured(
    { cluster, namespace }: { cluster: string; namespace?: string },
    signal?: AbortSignal,
  ): Cluster {
    return new Cluster({ ...this.services, cluster, signal }, namespace);
  }
}
