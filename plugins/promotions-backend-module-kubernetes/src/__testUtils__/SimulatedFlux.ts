import { Cluster } from '../cluster';
import { FLUX_KINDS, FluxObject } from '../flux/objects';
import { ready } from './controllers';
import { until } from './until';

const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';

/** An object on a real API server, with a simulated controller. */
export class SimulatedFlux {
  private constructor(
    private readonly cluster: Cluster,
    private readonly kind: keyof typeof FLUX_KINDS,
    readonly name: string,
  ) {}

  static async create(
    cluster: Cluster,
    kind: keyof typeof FLUX_KINDS,
    object: Pick<FluxObject, 'metadata' | 'spec'>,
  ): Promise<SimulatedFlux> {
    const { apiVersion } = FLUX_KINDS[kind];
    await cluster.create(FLUX_KINDS[kind], { apiVersion, kind, ...object });
    return new SimulatedFlux(cluster, kind, object.metadata.name);
  }

  /** The request that has not been handled yet. */
  async request(): Promise<string | undefined> {
    const object = await this.cluster.get<FluxObject>(
      FLUX_KINDS[this.kind],
      this.name,
    );
    const request = object?.metadata.annotations?.[REQUESTED_AT];
    return request === object?.status?.lastHandledReconcileAt
      ? undefined
      : request;
  }

  async setStatus(status: object): Promise<void> {
    await this.cluster.patch(
      FLUX_KINDS[this.kind],
      this.name,
      { status },
      { subresource: 'status' },
    );
  }

  /** Waits for a request and responds with the status. */
  async handle(status: object): Promise<void> {
    const lastHandledReconcileAt = await until(() => this.request());
    await this.setStatus({ ...status, lastHandledReconcileAt });
  }
}

/** Status of a GitRepository. */
export function fetched(commit: string, branch = 'main') {
  return {
    ...ready('True', 'Succeeded'),
    artifact: { revision: `${branch}@sha1:${commit}` },
  };
}

/** Status of a Kustomization after a success. */
export function applied(commit: string) {
  return {
    ...ready('True', 'ReconciliationSucceeded'),
    lastAttemptedRevision: `main@sha1:${commit}`,
    lastAppliedRevision: `main@sha1:${commit}`,
  };
}

/** Status of a Kustomization after a failure. */
export function failed(commit: string, reason: string, message?: string) {
  return {
    ...ready('False', reason, message),
    lastAttemptedRevision: `main@sha1:${commit}`,
  };
}
