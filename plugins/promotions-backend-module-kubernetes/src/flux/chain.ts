import {
  isTerminal,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { Cluster, Clusters } from '../cluster';
import { assertOwnedByStage, notFound } from '../watch/objects';
import { ReconcileContext } from './context';
import { FLUX_KINDS, FluxObject, Reference } from './objects';

/** One object in the chain to reconcile. */
export interface Link {
  kind: keyof typeof FLUX_KINDS;
  label: string;
  object: FluxObject;
  cluster: Cluster;
}

/** A repository, a chart and its release. */
const MAX_LENGTH = 3;

/**
 * Returns the step's object, preceded by its sources.
 *
 * @throws TerminalError if any of them cannot be reconciled
 */
export async function chainOf(
  clusters: Clusters,
  context: ReconcileContext,
): Promise<Link[]> {
  const { config } = context;
  const chain = [await linkOf(clusters, context, config)];
  assertOwnedByStage(config.kind, chain[0].object, context);
  try {
    let source = config.source && sourceOf(chain[0].object);
    while (source && chain.length < MAX_LENGTH) {
      chain.unshift(await linkOf(clusters, context, source));
      source = sourceOf(chain[0].object);
    }
  } catch (error) {
    throw isTerminal(error)
      ? new TerminalError(
          `${(error as Error).message} It is the source of ${
            chain[0].label
          }; set "source: false" to skip it.`,
        )
      : error;
  }
  // Flux does not reconcile an OCI HelmRepository.
  return chain.filter(({ object }) => object.spec?.type !== 'oci');
}

/** The GitRepository of a Kustomization, if it has one that the stage may read. */
export async function readGitSource(
  clusters: Clusters,
  context: ReconcileContext,
  kustomization: FluxObject,
): Promise<Link | undefined> {
  const source = sourceOf(kustomization);
  return source?.kind === 'GitRepository'
    ? read(clusters, context, source).catch(ignoreTerminal)
    : undefined;
}

/** The Kustomization that applies an object, if there is one that the stage may read. */
export async function readOwner(
  clusters: Clusters,
  context: ReconcileContext,
  { metadata: { labels = {} } }: FluxObject,
): Promise<Link | undefined> {
  const name = labels['kustomize.toolkit.fluxcd.io/name'];
  const namespace = labels['kustomize.toolkit.fluxcd.io/namespace'];
  return name && namespace
    ? read(clusters, context, { kind: 'Kustomization', namespace, name }).catch(
        ignoreTerminal,
      )
    : undefined;
}

/** @throws TerminalError if Flux would ignore a request to reconcile it */
export function assertActive({ label, object }: Link) {
  if (object.spec?.suspend) {
    throw new TerminalError(
      `${label} is suspended. Resume it, and promote again.`,
    );
  }
}

function ignoreTerminal(error: unknown): undefined {
  if (!isTerminal(error)) {
    throw error;
  }
  return undefined;
}

async function linkOf(...args: Parameters<typeof read>): Promise<Link> {
  const link = await read(...args);
  assertActive(link);
  return link;
}

async function read(
  clusters: Clusters,
  context: ReconcileContext,
  { kind, namespace, name }: Required<Reference>,
): Promise<Link> {
  const label = `${kind} ${namespace}/${name}`;
  if (!isKnown(kind)) {
    throw new TerminalError(
      `${label} does not support on-demand reconciliation.`,
    );
  }
  const place = { cluster: context.config.cluster, namespace, name };
  const cluster = await clusters.connect(context, place);
  const object = await cluster.get<FluxObject>(FLUX_KINDS[kind], name);
  if (!object || object.metadata.deletionTimestamp) {
    throw new TerminalError(notFound(kind, place).message);
  }
  return { kind, label, object, cluster };
}

function isKnown(kind: string): kind is Link['kind'] {
  return Object.hasOwn(FLUX_KINDS, kind);
}

function sourceOf({
  metadata,
  spec,
  status,
}: FluxObject): Required<Reference> | undefined {
  const named = spec?.sourceRef ?? spec?.chartRef;
  if (named) {
    return { ...named, namespace: named.namespace || metadata.namespace! };
  }
  const [namespace, name] = status?.helmChart?.split('/') ?? [];
  return name ? { kind: 'HelmChart', namespace, name } : undefined;
}
