import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  isTerminal,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { Cluster, ClusterError, Clusters, UNASSIGNED } from '../cluster';
import { findUnassigned, notFound } from '../watch/objects';
import { ChainContext } from './context';
import { findOwner, FLUX_KINDS, FluxObject, Reference } from './objects';

/** One object in the chain to reconcile. */
export interface Link {
  kind: keyof typeof FLUX_KINDS;
  label: string;
  object: FluxObject;
  cluster: Cluster;
}

/** Ends cycles. A generator can read a chart, or the artifact of another generator. */
const MAX_DEPTH = 6;

/**
 * Returns the step's object, preceded by its sources.
 *
 * @throws a terminal error if any of them cannot be reconciled
 */
export async function chainOf(
  clusters: Clusters,
  context: ChainContext,
): Promise<Link[]> {
  const { config } = context;
  const link = await read(clusters, context, config);
  const unassigned = findUnassigned(config.kind, link.object, context);
  if (unassigned) {
    throw unusable(unassigned, UNASSIGNED);
  }
  const sources = config.source
    ? await sourcesOf([link], async (reference, consumer) => {
        try {
          return await read(clusters, context, reference);
        } catch (error) {
          if (isTerminal(error)) {
            const message = `${(error as Error).message} It is the source of ${
              consumer.label
            }; set "source: false" to skip it.`;
            throw error instanceof ClusterError
              ? unusable(message)
              : new TerminalError(message);
          }
          throw error;
        }
      })
    : [];
  return [...sources, link];
}

/**
 * Creates a terminal error about the state of a cluster. As a `ClusterError`, the setup check
 * treats it as a problem that an earlier step could resolve, unlike a missing grant.
 */
function unusable(message: string, reason?: string): ClusterError {
  return new ClusterError(message, { terminal: true, reason });
}

/** The sources of an object that the stage may read, each after its own sources. */
export function readSources(
  clusters: Clusters,
  context: ChainContext,
  link: Link,
  onError: (error: unknown) => undefined = ignoreTerminal,
): Promise<Link[]> {
  return sourcesOf([link], reference =>
    read(clusters, context, reference).catch(onError),
  );
}

/** @param path - an object, followed by the objects that consume it */
async function sourcesOf(
  path: Link[],
  readSource: (
    reference: Required<Reference>,
    consumer: Link,
  ) => Promise<Link | undefined>,
): Promise<Link[]> {
  const found: Link[] = [];
  for (const reference of path.length < MAX_DEPTH ? referencesOf(path) : []) {
    const source = await readSource(reference, path[0]);
    // Flux does not reconcile an OCI HelmRepository.
    if (source && source.object.spec?.type !== 'oci') {
      found.push(...(await sourcesOf([source, ...path], readSource)), source);
    }
  }
  return found;
}

/**
 * Returns the Kustomization that applies an object, if there is one.
 *
 * @throws a terminal error if the stage may not read it
 */
export async function readOwner(
  clusters: Clusters,
  context: ChainContext,
  object: FluxObject,
): Promise<Link | undefined> {
  const owner = findOwner(object);
  return owner && read(clusters, context, { kind: 'Kustomization', ...owner });
}

export function ignoreTerminal(error: unknown): undefined {
  if (!isTerminal(error)) {
    throw error;
  }
  return undefined;
}

async function read(
  clusters: Clusters,
  context: ChainContext,
  { kind, namespace, name }: Required<Reference>,
): Promise<Link> {
  const label = `${kind} ${namespace}/${name}`;
  if (!isKnown(kind)) {
    throw unusable(`${label} does not support on-demand reconciliation.`);
  }
  const place = { cluster: context.config.cluster, namespace, name };
  const cluster = await clusters.connect(context, place);
  const object = await cluster.get<FluxObject>(FLUX_KINDS[kind], name);
  if (!object || object.metadata.deletionTimestamp) {
    throw unusable(notFound(kind, place).message);
  }
  return { kind, label, object, cluster };
}

function isKnown(kind: string): kind is Link['kind'] {
  return Object.hasOwn(FLUX_KINDS, kind);
}

function referencesOf([{ kind, object }, consumer]: Link[]): Array<
  Required<Reference>
> {
  const { metadata, spec, status } = object;
  const [namespace, name] = status?.helmChart?.split('/') ?? [];
  const named =
    spec?.sourceRef ??
    spec?.chartRef ??
    (name ? { kind: 'HelmChart', namespace, name } : []);
  return (
    (
      kind === 'ArtifactGenerator'
        ? inputsOf(object, consumer.object)
        : [named].flat()
    )
      // Any controller can publish an ExternalArtifact.
      .filter(item => kind !== 'ExternalArtifact' || isKnown(item.kind))
      .map(item => ({
        ...item,
        namespace: item.namespace || metadata.namespace!,
      }))
  );
}

/** The sources from which a generator builds one of its artifacts. */
function inputsOf({ spec }: FluxObject, { metadata }: FluxObject): Reference[] {
  const paths = (spec?.artifacts ?? [])
    // With `pathPattern`, a name has placeholders such as `{app}`.
    .filter(({ name }) =>
      matchesGlob(name.replace(/\{[^}]*\}/g, '*'), metadata.name),
    )
    .flatMap(({ copy = [] }) => copy.map(({ from }) => from));
  return (spec?.sources ?? []).filter(({ alias }) =>
    paths.some(path => path.startsWith(`@${alias}/`)),
  );
}
