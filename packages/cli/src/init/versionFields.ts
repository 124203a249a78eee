import { posix } from 'node:path';
import { imageValues, mergeValues, scalarValue } from './imageValues';
import {
  isInside,
  joinPath,
  Key,
  listAt,
  Manifest,
  nameIn,
  textAt,
  valueAt,
} from './Manifests';
import { Checkout } from './model';
import { toField, VersionField } from './VersionField';

/** Finds all places that set the version of an image or chart. */
export function versionFields(checkout: Checkout): VersionField[] {
  const { manifests, overlays, controllers } = checkout;
  const inOverlays = new Set(overlays.flatMap(overlay => overlay.manifests));
  const fields = manifests.all.flatMap(manifest => {
    const { file, value } = manifest;
    if (value.kind === 'HelmRelease' || value.kind === 'Application') {
      return releaseFields(manifest, checkout);
    }
    if (value.kind === 'OCIRepository') {
      const url = textAt(value, 'spec', 'url') ?? '';
      const [, registry, chart] = /^(.+)\/(.+)$/.exec(url) ?? [];
      return chartField(manifest, ['spec', 'ref', 'tag'], chart, registry);
    }
    if (value.helmCharts || posix.basename(file) === 'Chart.yaml') {
      return [...listedCharts(manifest), ...appVersion(manifest, checkout)];
    }
    if (value.kind) {
      // A Flux Kustomization overrides the images of what it deploys.
      const isOwn = value.kind === 'Kustomization' || !inOverlays.has(manifest);
      const isScan = value.kind === 'ImageRepository';
      // An operator derives the image from the version of its resource.
      const versions = scalarValue(value, ['spec', 'version']);
      return [
        ...(isOwn && !isScan ? fieldsIn(manifest, ['spec'], []) : []),
        ...versions.map(it => toField(manifest, { ...it, isLoose: true })),
      ];
    }
    if (controllers.some(it => it.overrides?.includes(file))) {
      const path = posix.dirname(file);
      return fieldsIn(manifest, [], []).map(it => ({ ...it, path }));
    }
    return isValuesFile(file, checkout)
      ? fieldsIn(manifest, [], defaultValues(file, checkout))
      : [];
  });
  return [...overlays.flatMap(overlay => overlay.fields), ...fields];
}

function chartField(
  manifest: Manifest,
  key: Key,
  chart?: string,
  repository?: string,
  inherited?: string,
): VersionField[] {
  const own = textAt(manifest.value, ...key);
  const tag = own ?? inherited;
  return chart && tag && repository && /^(https?|oci):/.test(repository)
    ? [toField(manifest, { key, chart, repository, tag, isInherited: !own })]
    : [];
}

/** The dependencies of a chart, or the `helmCharts` of a kustomization. */
function listedCharts(manifest: Manifest): VersionField[] {
  const list = manifest.value.helmCharts ? 'helmCharts' : 'dependencies';
  return listAt(manifest.value, list).flatMap((item, index) => [
    ...fieldsIn(manifest, [list, index, 'valuesInline'], []),
    ...chartField(
      manifest,
      [list, index, 'version'],
      textAt(item, 'name'),
      textAt(item, 'repository') ?? textAt(item, 'repo'),
    ),
  ]);
}

function hasTemplate(chart: string, pattern: RegExp, { manifests }: Checkout) {
  return manifests.inputs.some(
    it =>
      isInside(it.file, joinPath(chart, 'templates')) && pattern.test(it.text),
  );
}

/** The `appVersion` of a chart, if no value can override it as the image's tag. */
function appVersion(manifest: Manifest, checkout: Checkout): VersionField[] {
  const chart = posix.dirname(manifest.file);
  const values = chartValues([chart], [], checkout);
  const repository = textAt(values, 'image', 'repository');
  const tag = textAt(manifest.value, 'appVersion');
  return hasTemplate(chart, /image:.*:\{\{-? *\.Chart\.AppVersion/, checkout)
    ? [toField(manifest, { key: ['appVersion'], repository, tag })]
    : [];
}

function isValuesFile(file: string, { controllers }: Checkout): boolean {
  return (
    !/(^|\/)(\.|docker-compose|compose[./]|kustomization\.|skaffold)/.test(
      file,
    ) ||
    // Folders such as `.helm` have values, but those of `.github` are for CI.
    /^(?!\.git).*\/values[^/]*$/.test(file) ||
    controllers.some(({ valueFiles }) => valueFiles.includes(file))
  );
}

/** The images below `root`, including those that only the defaults have. */
function fieldsIn(
  manifest: Manifest,
  root: Key,
  defaults: unknown[],
): VersionField[] {
  const own = valueAt(manifest.value, ...root);
  const inherited = mergeValues(...defaults);
  return imageValues(mergeValues(inherited, own))
    .map(image => ({
      ...image,
      tag: image.tag ?? textAt(inherited, ...image.key),
      path: manifest.file,
      file: manifest.file,
      manifest,
      key: [...root, ...image.key],
      digestKey: image.digestKey && [...root, ...image.digestKey],
      isInherited: valueAt(own, ...image.key) === undefined,
    }))
    .filter(
      // Helm replaces a list as a whole, so one item cannot be overridden.
      ({ key, isInherited }) =>
        !isInherited || key.every(part => typeof part === 'string'),
    );
}

/** The values that a values file overrides. */
function defaultValues(file: string, checkout: Checkout): unknown[] {
  const { manifests, controllers } = checkout;
  const controller = controllers.find(it => it.valueFiles.includes(file));
  if (controller) {
    const { valueFiles } = controller;
    const earlier = valueFiles.slice(0, valueFiles.indexOf(file));
    return [chartValues(controller.folders, earlier, checkout)];
  }
  const candidates = likelyCharts(file, checkout);
  if (candidates.length === 1) {
    return [chartValues(candidates, [], checkout)];
  }
  // The values of an umbrella chart have a key for each subchart.
  const [{ value }] = manifests.inFile(file);
  return candidates
    .filter(chart => value[posix.basename(chart)])
    .map(it => ({ [posix.basename(it)]: chartValues([it], [], checkout) }));
}

function listCharts({ manifests }: Checkout) {
  return manifests.files
    .filter(path => posix.basename(path) === 'Chart.yaml')
    .map(path => posix.dirname(path));
}

/** Finds the charts whose folders contain a file, or whose names are in its path. */
export function findChartsByPath(file: string, checkout: Checkout) {
  const charts = listCharts(checkout);
  const beside = charts.filter(chart => chart === posix.dirname(file));
  return beside.length > 0
    ? beside
    : charts.filter(
        chart =>
          file.startsWith(`${chart}/`) ||
          file.split(/[/.]/).includes(posix.basename(chart)),
      );
}

/** The charts that a values file can be for, if no controller names one. */
export function likelyCharts(file: string, checkout: Checkout) {
  if (!/values/i.test(file)) {
    return [];
  }
  const charts = findChartsByPath(file, checkout);
  return charts.length > 0 ? charts : listCharts(checkout);
}

function chartValues(charts: string[], files: string[], checkout: Checkout) {
  const { manifests } = checkout;
  // The templates can read a tag that has no default.
  const chart = charts.find(it =>
    hasTemplate(it, /\.Values\.image\.tag/, checkout),
  );
  const values = [...charts.map(it => joinPath(it, 'values.yaml')), ...files]
    .flatMap(file => manifests.inFile(file))
    .map(({ value }) => value);
  const merged = mergeValues(...values);
  if (!chart || textAt(merged, 'image', 'tag') || textAt(merged, 'image')) {
    return merged;
  }
  // By convention, an empty tag stands for the chart's `appVersion`.
  const [metadata] = manifests.inFile(joinPath(chart, 'Chart.yaml'));
  const tag = textAt(metadata?.value, 'appVersion') ?? '';
  return mergeValues(merged, { image: { tag } });
}

/** The values and the chart version in a HelmRelease or an Application. */
function releaseFields(manifest: Manifest, checkout: Checkout): VersionField[] {
  const { manifests, controllers, overlays } = checkout;
  const { value } = manifest;
  if (value.kind === 'Application') {
    const sources: Key[] = valueAt(value, 'spec', 'source')
      ? [['spec', 'source']]
      : listAt(value, 'spec', 'sources').map((_, i) => ['spec', 'sources', i]);
    return [
      ...fieldsIn(manifest, ['spec'], []),
      ...sources.flatMap(source => {
        const chart = textAt(value, ...source, 'chart');
        const url = textAt(value, ...source, 'repoURL');
        // With the scheme `oci://`, Argo CD's URL includes the chart.
        const registry =
          url?.startsWith('oci://') && url.endsWith(`/${chart}`)
            ? posix.dirname(url)
            : url?.replace(/^(?!\w+:)/, 'oci://');
        const key = [...source, 'targetRevision'];
        return chartField(manifest, key, chart, registry);
      }),
    ];
  }
  // A patch completes the HelmRelease that it names or targets.
  const [overlay] = overlays
    .filter(it => it.manifests.includes(manifest))
    .sort((a, b) => a.manifests.length - b.manifests.length);
  const patch = listAt(overlay?.kustomization.value, 'patches').find(
    it => joinPath(overlay.folder, textAt(it, 'path') ?? '') === manifest.file,
  );
  const names = [nameIn(value), textAt(patch, 'target', 'name')];
  const included = overlay?.manifests ?? [];
  const layers = [...included.slice(0, included.indexOf(manifest)), manifest]
    .flatMap(layer => controllers.filter(it => it.manifest === layer))
    .filter(it => it.kind === 'HelmRelease' && names.includes(it.name));
  const specs = layers.map(layer => layer.manifest.value.spec);
  const chart = valueAt(mergeValues(...specs), 'chart', 'spec');
  const source = manifests
    .ofKind('HelmRepository', 'fluxcd.io')
    .find(it => nameIn(it.value) === textAt(chart, 'sourceRef', 'name'));
  const defaults = [
    chartValues(
      layers.flatMap(it => it.folders),
      layers.flatMap(it => it.valueFiles),
      checkout,
    ),
    ...specs.map(spec => valueAt(spec, 'values')),
  ];
  return [
    ...fieldsIn(manifest, ['spec', 'values'], defaults),
    ...chartField(
      manifest,
      ['spec', 'chart', 'spec', 'version'],
      textAt(chart, 'chart'),
      textAt(source?.value, 'spec', 'url'),
      textAt(chart, 'version'),
    ),
  ];
}
