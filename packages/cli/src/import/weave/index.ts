import type { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { Format, ImportedPipeline, Resource } from '../Format';
import { toName } from '../../generate/names';
import { Needs } from '../../generate/Needs';
import { SourceNode } from '../SourceNode';
import { findMarkers, Marker } from './markers';
import { translatePromotion } from './promotion';

/** Stands for the cluster of a target without a `clusterRef`. */
const LOCAL_CLUSTER = 'management';

/** The Flux object that each target deploys. */
interface App {
  kind: string;
  name: string;
}

const isPipeline = ({ group, kind }: Resource) =>
  group === 'pipelines.weave.works' && kind === 'Pipeline';

export const weave: Format = {
  name: 'Weave GitOps',
  owns: isPipeline,
  translate(resources) {
    const markers = findMarkers(resources.filter(it => !isPipeline(it)));
    return resources
      .filter(isPipeline)
      .flatMap(resource => translatePipeline(resource, markers) ?? []);
  },
};

function translatePipeline(
  resource: Resource,
  markers: Marker[],
): ImportedPipeline | undefined {
  const spec = resource.node.get('spec');
  const environments = spec.get('environments').items();
  if (environments.length === 0) {
    return spec.untranslated('The pipeline has no environments.');
  }
  const app = readApp(spec.get('appRef'));
  const needs = new Needs();
  const stages: StageDocument[] = [];
  for (const environment of environments) {
    const original = environment.get('name').required().string() ?? '';
    const name = toName(
      original,
      stages.map(stage => stage.name),
    );
    const own = environment.get('promotion');
    const promotion = own.exists ? own : spec.get('promotion');
    // Weave GitOps never promotes to the first environment.
    const isFirst = stages.length === 0;
    if (isFirst) {
      own.ignore();
    } else if (!promotion.exists) {
      environment.changed(
        `${name} has no promotion strategy, so it only follows what Flux deploys.`,
      );
    }
    stages.push({
      name,
      ...translateTargets(environment.get('targets'), name, app, needs),
      ...(!isFirst &&
        promotion.exists &&
        translatePromotion(promotion, {
          stage: name,
          needs,
          ...markersOf(resource, original, markers),
        })),
    });
  }
  if (environments.slice(1).every(it => it.get('promotion').exists)) {
    spec.get('promotion').ignore();
  }
  return {
    document: {
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name: toName(resource.name) },
      spec: { stages },
    },
    needs,
    source: resource.node,
  };
}

/**
 * Selects the markers of one environment. If the Pipeline's manifest has no namespace,
 * markers with any namespace match.
 */
function markersOf(pipeline: Resource, environment: string, all: Marker[]) {
  const { namespace, name } = pipeline;
  const suffix = `:${name}:${environment}`;
  return {
    markerId: `${namespace ?? '<namespace>'}${suffix}`,
    markers: all.filter(({ id }) =>
      namespace ? id === `${namespace}${suffix}` : id.endsWith(suffix),
    ),
  };
}

function readApp(appRef: SourceNode): App | undefined {
  appRef.get('apiVersion').ignore();
  const kind = appRef.get('kind').required().string();
  const name = appRef.get('name').required().string();
  if (kind === 'Kustomization') {
    appRef.changed(
      "The version of a Kustomization is its short commit hash here, not Flux's whole revision. Check the values that promotions write.",
    );
  } else if (kind && kind !== 'HelmRelease') {
    return appRef.untranslated(
      `A ${kind} cannot be watched. Report its deployments with deployment events.`,
    );
  }
  return kind && name ? { kind, name } : undefined;
}

/** Watches the app in each target, which reports its health and its version. */
function translateTargets(
  list: SourceNode,
  stage: string,
  app: App | undefined,
  needs: Needs,
): Partial<StageDocument> {
  const places = list.required().items().map(readTarget);
  if (places.length > 1) {
    list.changed(
      'One deployed target is enough, as in Weave GitOps by default. If its controller runs with `--enable-level-triggered`, set `requiredTargets: all`.',
    );
  }
  const names: string[] = [];
  for (const { cluster, namespace } of places) {
    const sharesCluster =
      places.filter(it => it.cluster === cluster).length > 1;
    const isLocal = cluster === LOCAL_CLUSTER;
    const qualified = sharesCluster ? `${cluster}-${namespace}` : cluster;
    names.push(toName(isLocal ? namespace : qualified, names));
  }
  const conditions = places.flatMap((place, index) => {
    if (!app) {
      return [];
    }
    needs.add({ type: 'cluster', ...place, names: [app.name], stage });
    const target = places.length > 1 && { target: names[index] };
    return {
      type: 'Healthy',
      ...target,
      uses: 'flux',
      with: { ...place, ...app },
    };
  });
  return {
    // A stage without targets and steps would let every version pass.
    targets: (names.length > 0 ? names : [stage]).map(name => ({ name })),
    ...(conditions.length > 0 && { healthy: ['Healthy'], conditions }),
  };
}

function readTarget(target: SourceNode) {
  const namespace = target.get('namespace').required().string() ?? 'default';
  const ref = target.get('clusterRef');
  const cluster = ref.get('name').string();
  // Backstage's Kubernetes plugin knows a cluster by its name alone.
  ['apiVersion', 'kind', 'namespace'].forEach(key => ref.get(key).ignore());
  if (!cluster) {
    target.changed(
      `The pipeline's own cluster is named \`${LOCAL_CLUSTER}\`. Replace it with its name in Backstage's Kubernetes plugin.`,
    );
  }
  return { cluster: cluster ?? LOCAL_CLUSTER, namespace };
}
