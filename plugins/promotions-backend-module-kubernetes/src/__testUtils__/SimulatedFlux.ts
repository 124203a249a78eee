import { Cluster } from '../cluster';
import { FLUX_KINDS, FluxObject } from '../flux/objects';
import { ready } from './controllers';
import { until } from './until';

const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';

type Client = Pick<Cluster, 'create' | 'get' | 'patch'>;

interface Status {
  lastAttemptedRevision?: string;
}

/**
 * An object with a simulated controller, for layouts and states that have no
 * recording. `tests/flux/replay` compares it with the real controllers.
 */
export class SimulatedFlux {
  private constructor(
    private readonly cluster: Client,
    private readonly kind: keyof typeof FLUX_KINDS,
    readonly name: string,
  ) {}

  static async create(
    cluster: Client,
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

  /** Whether it is a Kustomization or HelmRelease, which starts without a request. */
  get deploys(): boolean {
    return this.kind === 'Kustomization' || this.kind === 'HelmRelease';
  }

  /**
   * Runs a Kustomization or HelmRelease, as Flux does for a new artifact or
   * `spec`. A request that arrives during the run stays pending.
   */
  async reconcile(result: object, during?: () => unknown): Promise<void> {
    const lastHandledReconcileAt = await this.request();
    await this.setStatus({
      conditions: ready('Unknown', 'Progressing').conditions,
      lastAttemptedRevision: (result as Status).lastAttemptedRevision,
    });
    await during?.();
    await this.setStatus({ ...result, lastHandledReconcileAt });
  }

  /** Waits for a request, as an idle object does until its interval ends, and responds with the status. */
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

/** The revision of an OCI artifact at `latest`, or of a generated one. */
export function latest(content: string) {
  return `latest@sha256:${content.repeat(64)}`;
}

/** Status of an OCIRepository or an ExternalArtifact. The latter has no `observedGeneration`. */
export function built(content: string, commit?: string, url?: string) {
  return {
    conditions: ready('True', 'Succeeded').conditions,
    artifact: {
      revision: latest(content),
      metadata: {
        'org.opencontainers.image.revision': commit && `main@sha1:${commit}`,
        'org.opencontainers.image.source': url,
      },
    },
  };
}

/** Status of a Kustomization after it has applied such an artifact. */
export function appliedArtifact(content: string, commit: string) {
  return {
    ...ready('True', 'ReconciliationSucceeded'),
    lastAttemptedRevision: latest(content),
    lastAppliedRevision: latest(content),
    lastAppliedOriginRevision: `main@sha1:${commit}`,
  };
}

/** Status of an ArtifactGenerator after a success. */
export const generated = { conditions: ready('True', 'Succeeded').conditions };
