import { posix } from 'node:path';
import { Controller } from './controllers';
import { imageValues, mergeValues } from './imageValues';
import {
  isInside,
  joinPath,
  Key,
  listAt,
  Manifest,
  Manifests,
  textAt,
  valueAt,
} from './Manifests';
import { Overlay } from './overlays';
import { VersionField } from './VersionField';

export interface Repository {
  manifests: Manifests;
  controllers: Controller[];
  overlays: Overlay[];
}

/** Finds all places that set the version of an image or chart. */
export function versionFields(repository: Repository): VersionField[] {
  const { manifests, overlays } = repository;
  const inOverlays = new Set(overlays.flatMap(overlay => overlay.manifests));
  const fields = manifests.all.flatMap(manifest => {
    const { file, value } = manifest;
    if (value.kind === 'HelmRelease' || value.kind === 'Application') {
      return releaseFields(manifest, repository);
    }
    if (value.kind === 'OCIRepository') {
      const url = textAt(value, 'spec', 'url') ?? '';
      const [, registry, chart] = /^(.+)\/(.+)$/.exec(url) ?? [];
      return chartField(manifest, ['spec', 'ref', 'tag'], chart, registry);
    }
    if (value.helmCharts || posix.basename(file) === 'Chart.yaml') {
      return listedCharts(manifest);
    }
    if (value.kind) {
      // A Flux Kustomization overrides the images of what it deploys.
      const isOwn = value.kind === 'Kustomization' || !inOverlays.has(manifest);
      const isScan = value.kind === 'ImageRepository';
      return isOwn && !isScan ? fieldsIn(manifest, ['spec'], []) : [];
    }
    return isValuesFile(file, repository)
      ? fieldsIn(manifest, [], defaultValues(file, repository))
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
  const { file, value } = manifest;
  const isInherited = !textAt(value, ...key);
  const tag = textAt(value, ...key) ?? inherited;
  return chart && tag && repository && /^(https?|oci):/.test(repository)
    ? [{ path: file, file, manifest, key, chart, repository, tag, isInherited }]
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

function isValuesFile(file: string, { controllers }: Repository): boolean {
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
  return imageValues(mergeValues(...defaults, own))
    .map(image => ({
      ...image,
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
function defaultValues(file: string, repository: Repository): unknown[] {
  const { manifests, controllers } = repository;
  const controller = controllers.find(it => it.valueFiles.includes(file));
  if (controller) {
    const { valueFiles } = controller;
    const earlier = valueFiles.slice(0, valueFiles.indexOf(file));
    return [chartValues(controller.folders, earlier, manifests)];
  }
  const candidates = likelyCharts(file, manifests);
  return candidates.length === 1
    ? [chartValues(candidates, [], manifests)]
    : // The values of an umbrella chart have a key for each subchart.
      candidates
        .filter(chart =>
          valueAt(manifests.inFile(file)[0].value, posix.basename(chart)),
        )
        .map(chart => ({
          [posix.basename(chart)]: chartValues([chart], [], manifests),
        }));
}

/** The charts that a values file can be for, if no controller names one. */
export function likelyCharts(file: string, manifests: Manifests): string[] {
  if (!/values/i.test(file)) {
    return [];
  }
  const charts = manifests.files
    .filter(path => posix.basename(path) === 'Chart.yaml')
    .map(path => posix.dirname(path));
  const tiers = [
    charts.filter(chart => chart === posix.dirname(file)),
    charts.filter(
      chart =>
        file.startsWith(`${chart}/`) ||
        file.split(/[/.]/).includes(posix.basename(chart)),
    ),
  ];
  return tiers.find(tier => tier.length > 0) ?? charts;
}

function chartValues(charts: string[], files: string[], manifests: Manifests) {
  // The templates can read a tag that has no default.
  const readsTag = manifests.inputs.some(
    ({ file, text }) =>
      charts.some(chart => isInside(file, joinPath(chart, 'templates'))) &&
      text.includes('.Values.image.tag'),
  );
  const values = [...charts.map(it => joinPath(it, 'values.yaml')), ...files]
    .flatMap(file => manifests.inFile(file))
    .map(({ value }) => value);
  return mergeValues(readsTag && { image: { tag: '' } }, ...values);
}

/** The values and the chart version in a HelmRelease or an Application. */
function releaseFields(
  manifest: Manifest,
  { manifests, controllers, overlays }: Repository,
): VersionField[] {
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
        return chartField(
          manifest,
          [...source, 'targetRevision'],
          chart,
          registry,
        );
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
  const names = [
    textAt(value, 'metadata', 'name'),
    textAt(patch, 'target', 'name'),
  ];
  const included = overlay?.manifests ?? [];
  const layers = [...included.slice(0, included.indexOf(manifest)), manifest]
    .flatMap(layer => controllers.filter(it => it.manifest === layer))
    .filter(it => it.kind === 'HelmRelease' && names.includes(it.name));
  const specs = layers.map(layer => layer.manifest.value.spec);
  const chart = valueAt(mergeValues(...specs), 'chart', 'spec');
  const source = manifests
    .ofKind('HelmRepository', 'fluxcd.io')
    .find(
      it =>
        textAt(it.value, 'metadata', 'name') ===
        textAt(chart, 'sourceRef', 'name'),
    );
  return [
    ...fieldsIn(
      manifest,
      ['spec', 'values'],
      [
        chartValues(
          layers.flatMap(layer => layer.folders),
          layers.flatMap(layer => layer.valueFiles),
          manifests,
        ),
        ...specs.map(spec => valueAt(spec, 'values')),
      ],
    ),
    ...chartField(
      manifest,
      ['spec', 'chart', 'spec', 'version'],
      textAt(chart, 'chart'),
      textAt(source?.value, 'spec', 'url'),
      textAt(chart, 'version'),
    ),
  ];
}
