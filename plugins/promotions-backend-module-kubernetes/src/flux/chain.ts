import {
  isTerminal,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { Cluster, Clusters } from '../cluster';
import { assertConsent, notFound, ObjectPlace } from '../watch/objects';
import { DeployingKind, FLUX_KINDS, FluxObject, Reference } from './objects';

type Context = StepContext<
  ObjectPlace & { kind: DeployingKind; source: boolean }
>;

/** An object that is to be reconciled. */
export interface Link {
  kind: keyof typeof FLUX_KINDS;
  called: string;
  object: FluxObject;
  cluster: Cluster;
}

/** A repository, a chart and its release. */
const LONGEST = 3;

/**
 * The object of the step, after the sources that it is made from.
 *
 * @throws TerminalError where any of them cannot be reconciled
 */
export async function chainOf(
  clusters: Clusters,
  context: Context,
): Promise<Link[]> {
  const { config } = context;
  const chain = [await linkOf(clusters, context, config)];
  assertConsent(config.kind, chain[0].object, context);
  try {
    let source = config.source && sourceOf(chain[0].object);
    while (source && chain.length < LONGEST) {
      chain.unshift(await linkOf(clusters, context, source));
      source = sourceOf(chain[0].object);
    }
  } catch (error) {
    throw isTerminal(error)
      ? new TerminalError(
          `${(error as Error).message} It is the source of ${
            chain[0].called
          }; with "source: false" it is left alone.`,
        )
      : error;
  }
  // No controller looks after a HelmRepository of this type.
  return chain.filter(({ object }) => object.spec?.type !== 'oci');
}

async function linkOf(
  clusters: Clusters,
  context: Context,
  { kind, namespace, name }: Required<Reference>,
): Promise<Link> {
  const called = `${kind} ${namespace}/${name}`;
  if (!isKnown(kind)) {
    throw new TerminalError(`${called} cannot be reconciled on request.`);
  }
  const place = { cluster: context.config.cluster, namespace, name };
  const cluster = await clusters.reach(context, place);
  const object = await cluster.get<FluxObject>(FLUX_KINDS[kind], name);
  if (!object || object.metadata.deletionTimestamp) {
    throw new TerminalError(notFound(kind, place).message);
  }
  if (object.spec?.suspend) {
    throw new TerminalError(
      `${called} is suspended. Resume it, and promote again.`,
    );
  }
  return { kind, called, object, cluster };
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
