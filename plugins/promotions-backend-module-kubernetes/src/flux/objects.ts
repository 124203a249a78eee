import { z } from 'zod';
import { KubeCondition, KubeObject } from '../cluster';
import { objectFields } from '../watch/objects';

const SOURCE = 'source.toolkit.fluxcd.io/v1';

export const FLUX_KINDS = {
  Kustomization: {
    apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
    plural: 'kustomizations',
  },
  HelmRelease: {
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    plural: 'helmreleases',
  },
  GitRepository: { apiVersion: SOURCE, plural: 'gitrepositories' },
  OCIRepository: { apiVersion: SOURCE, plural: 'ocirepositories' },
  Bucket: { apiVersion: SOURCE, plural: 'buckets' },
  HelmRepository: { apiVersion: SOURCE, plural: 'helmrepositories' },
  HelmChart: { apiVersion: SOURCE, plural: 'helmcharts' },
  ExternalArtifact: { apiVersion: SOURCE, plural: 'externalartifacts' },
  ArtifactGenerator: {
    apiVersion: 'source.extensions.fluxcd.io/v1beta1',
    plural: 'artifactgenerators',
  },
};

export const fluxFields = {
  ...objectFields,
  name: objectFields.name.describe('Name of the object.'),
  kind: z
    .enum(['Kustomization', 'HelmRelease'])
    .describe('Kind of the object.'),
};

export type DeployingKind = z.output<typeof fluxFields.kind>;

export interface Reference {
  kind: string;
  name: string;
  namespace?: string;
}

export interface FluxCondition extends KubeCondition {
  observedGeneration?: number;
}

interface HelmAction {
  disableWait?: boolean;
  remediation?: { retries?: number };
  strategy?: { name?: string };
}

/** The fields used here, across all Flux kinds. */
export interface FluxObject extends KubeObject {
  spec?: {
    suspend?: boolean;
    wait?: boolean;
    healthChecks?: unknown[];
    healthCheckExprs?: unknown[];
    /** In a HelmChart, its name or its path in the source. */
    chart?: unknown;
    valuesFiles?: string[];
    reconcileStrategy?: string;
    type?: string;
    url?: string;
    ref?: { tag?: string; semver?: string; digest?: string };
    sourceRef?: Reference;
    sources?: Array<Reference & { alias: string }>;
    artifacts?: Array<{ name: string; copy?: Array<{ from: string }> }>;
    chartRef?: Reference;
    values?: unknown;
    valuesFrom?: unknown[];
    path?: string;
    postBuild?: {
      substitute?: Record<string, string>;
      substituteFrom?: unknown[];
    };
    images?: Array<Record<string, string>>;
    patches?: unknown[];
    interval?: string;
    retryInterval?: string;
    install?: HelmAction;
    upgrade?: HelmAction;
    targetNamespace?: string;
    kubeConfig?: Partial<
      Record<'secretRef' | 'configMapRef', { name: string }>
    >;
  };
  status?: {
    observedGeneration?: number;
    conditions?: FluxCondition[];
    lastHandledReconcileAt?: string;
    lastAttemptedGeneration?: number;
    lastAttemptedRevision?: string;
    lastAttemptedRevisionDigest?: string;
    lastAppliedRevision?: string;
    lastAppliedOriginRevision?: string;
    artifact?: {
      revision?: string;
      lastUpdateTime?: string;
      metadata?: Partial<Record<string, string>>;
    };
    observedSourceArtifactRevision?: string;
    lastAttemptedConfigDigest?: string;
    lastAttemptedReleaseAction?: 'install' | 'upgrade';
    history?: Array<{
      chartVersion?: string;
      status?: string;
      lastDeployed?: string;
      firstReconciled?: string;
      configDigest?: string;
      testHooks?: Record<string, { phase?: string } | null>;
    }>;
    /** `namespace/name` */
    helmChart?: string;
    /** Each ID is `<namespace>_<name>_<group>_<kind>`. */
    inventory?: { entries?: Array<{ id: string }> };
  };
}

const HELM_RESULT =
  /^(Install|Upgrade|Test|Rollback|Uninstall|RetriesExceeded|HealthCheckCanceled)/;

/** Returns a condition only if it describes the current generation. */
export function currentCondition(
  { metadata, status = {} }: FluxObject,
  type: string,
): FluxCondition | undefined {
  const found = status.conditions?.find(item => item.type === type);
  // `status.observedGeneration` is written last and may lag after a failure.
  // Generators and their artifacts do not have it.
  const generation =
    type === 'Ready' && found?.status === 'True'
      ? (status.observedGeneration ?? found.observedGeneration)
      : (found?.observedGeneration ?? status.observedGeneration);
  // Helm stamps the result of an interrupted attempt with the new generation.
  const { lastAttemptedGeneration: attempted = generation } = status;
  const isStale =
    attempted !== generation && HELM_RESULT.test(found?.reason ?? '');
  return generation === metadata.generation && !isStale ? found : undefined;
}

/** The artifact of a source, and the commit and repository that it was built from. */
export function artifactOf({ status }: FluxObject) {
  const { revision, metadata = {} } = status?.artifact ?? {};
  return {
    revision,
    origin: metadata['org.opencontainers.image.revision'],
    originUrl: metadata['org.opencontainers.image.source'],
  };
}

export function isStalled(object: FluxObject): boolean {
  return currentCondition(object, 'Stalled')?.status === 'True';
}

/** The Kustomization that applies an object, if there is one. */
export function findOwner({ metadata: { labels = {} } }: FluxObject) {
  const name = labels['kustomize.toolkit.fluxcd.io/name'];
  const namespace = labels['kustomize.toolkit.fluxcd.io/namespace'];
  return name && namespace ? { namespace, name } : undefined;
}

/** Whether it reads ConfigMaps or Secrets, whose changes Flux does not notice by default. */
export function hasExternalValues({ spec = {} }: FluxObject): boolean {
  return Boolean((spec.valuesFrom ?? spec.postBuild?.substituteFrom)?.length);
}

/** Whether the `spec` of a Kustomization can set a version. */
export function hasVariables({ spec = {} }: FluxObject): boolean {
  return Boolean(spec.postBuild ?? spec.images ?? spec.patches);
}
