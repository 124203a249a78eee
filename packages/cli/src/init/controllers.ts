import { isSameRepository } from '@promotions/backstage-plugin-promotions-common/internal';
import { posix } from 'node:path';
import { generatedApplications, isPerPullRequest } from './applicationSets';
import {
  Fields,
  joinPath,
  listAt,
  Manifest,
  Manifests,
  nameIn,
  textAt,
  valueAt,
} from './Manifests';

/** An object of Argo CD or Flux that deploys files of the repository. */
export interface Controller {
  kind: 'Application' | 'Kustomization' | 'HelmRelease';
  name: string;
  namespace?: string;
  /** The manifest that declares or generates it. */
  manifest: Manifest;
  /** Folders with manifests or a chart. */
  folders: string[];
  /** The names of an Application's charts from Helm repositories. */
  remoteCharts?: string[];
  /** Helm values files. Later ones take precedence. */
  valueFiles: string[];
  /** Helm values in the object itself, as maps or YAML texts. */
  values: unknown[];
  /** Helm parameters, as `name=value`. */
  parameters?: string[];
  /** The `.argocd-source` files, which take precedence over all of these. */
  overrides?: string[];
  /** Whether it applies the manifests in subfolders too. */
  isRecursive?: boolean;
  /** The branch, tag or commit that it follows, unless that is `HEAD`. */
  revision?: string;
  /** Another repository that it reads those paths from. */
  otherRepository?: string;
}

function common(
  kind: Controller['kind'],
  manifest: Manifest,
  value = manifest.value,
): Controller {
  return {
    kind,
    manifest,
    name: nameIn(value) ?? '',
    namespace: textAt(value, 'metadata', 'namespace'),
    folders: [],
    valueFiles: [],
    values: [valueAt(value, 'spec', 'values') ?? []].flat(),
  };
}

function toApplication(
  manifest: Manifest,
  value: Fields,
  url: string,
): Controller {
  return {
    ...common('Application', manifest, value),
    ...applicationPaths(value, url),
  };
}

function findGenerated(
  manifests: Manifests,
  url: string,
  accepts: (generator: unknown) => boolean,
): Controller[] {
  return manifests.ofKind('ApplicationSet', 'argoproj.io').flatMap(set => {
    const generators = listAt(set.value, 'spec', 'generators').filter(accepts);
    return generatedApplications(set, generators, manifests).map(it =>
      toApplication(set, it, url),
    );
  });
}

/** Finds the Applications that are generated for each pull request. */
export function findPreviews(manifests: Manifests, url: string): Controller[] {
  const previews = findGenerated(manifests, url, isPerPullRequest);
  return withoutUnrelatedPaths(previews, manifests, url);
}

/** Finds the objects that deploy lasting environments, which excludes previews. */
export function findControllers(
  manifests: Manifests,
  url: string,
): Controller[] {
  const controllers: Controller[] = [
    ...manifests
      .ofKind('Application', 'argoproj.io')
      .map(it => toApplication(it, it.value, url)),
    ...findGenerated(manifests, url, it => !isPerPullRequest(it)),
    ...manifests.ofKind('Kustomization', 'fluxcd.io').map(manifest => ({
      ...common('Kustomization', manifest),
      ...fluxSource(manifest, manifests, url),
    })),
    ...manifests.ofKind('HelmRelease', 'fluxcd.io').map(manifest => {
      const chart = valueAt(manifest.value, 'spec', 'chart', 'spec');
      const isInGit = textAt(chart, 'sourceRef', 'kind') === 'GitRepository';
      const paths = (list: unknown[]) =>
        isInGit ? list.map(path => joinPath(`${path}`)) : [];
      return {
        ...common('HelmRelease', manifest),
        folders: paths([textAt(chart, 'chart')]),
        valueFiles: paths(listAt(chart, 'valuesFiles')),
      };
    }),
  ];
  return withoutUnrelatedPaths(controllers, manifests, url);
}

/** Removes the paths that belong to another repository. */
function withoutUnrelatedPaths(
  controllers: Controller[],
  manifests: Manifests,
  url: string,
): Controller[] {
  // A different URL may be a former name of this repository. Treat it as another
  // repository only if some object here uses the current URL.
  const isUrlInUse = manifests.all.some(({ value }) =>
    [
      ['url'],
      ['source', 'repoURL'],
      ['sources', 0, 'repoURL'],
      ['template', 'spec', 'source', 'repoURL'],
    ]
      .flatMap(key => textAt(value, 'spec', ...key) ?? [])
      .some(it => isSameRepository(it, url)),
  );
  return controllers.map(it =>
    isUrlInUse && isUnrelated(it.otherRepository, url)
      ? {
          ...it,
          folders: [],
          valueFiles: [],
          overrides: [],
          otherRepository: undefined,
        }
      : it,
  );
}

/**
 * Whether `other` is a different repository. A URL with the same repository name may be
 * a mirror, and one with a variable may resolve to `url`, so neither counts.
 */
function isUnrelated(other: string | undefined, url: string) {
  const name = (it: string) => posix.basename(it, '.git').toLowerCase();
  return other && !other.includes('{') && name(other) !== name(url);
}

/** The folder of this repository that a Kustomization deploys, and its `ref`. */
function fluxSource(
  { file, value }: Manifest,
  manifests: Manifests,
  url: string,
) {
  const source = valueAt(value, 'spec', 'sourceRef');
  const namespace =
    textAt(source, 'namespace') ?? textAt(value, 'metadata', 'namespace');
  // Each cluster can have its own source of that name.
  const distance = (other: Manifest) =>
    posix.relative(file, other.file).split('../').length;
  const [repository] = manifests
    .ofKind('GitRepository', 'fluxcd.io')
    .filter(
      it =>
        it.value.kind === textAt(source, 'kind') &&
        nameIn(it.value) === textAt(source, 'name') &&
        (textAt(it.value, 'metadata', 'namespace') ?? namespace) === namespace,
    )
    .sort((a, b) => distance(a) - distance(b));
  const ref = (key: string) => textAt(repository?.value, 'spec', 'ref', key);
  const name = ref('name')?.replace('refs/heads/', '');
  const tag = ref('semver') ?? ref('tag');
  const path = joinPath(textAt(value, 'spec', 'path') ?? '');
  const sourceUrl = textAt(repository?.value, 'spec', 'url') ?? url;
  const isOwn = isSameRepository(sourceUrl, url);
  // A different URL may be a mirror or a former name of this repository, so its path is
  // kept. The root path is the exception, because it would match any repository.
  const isForeign =
    /^(OCIRepository|Bucket)$/.test(textAt(source, 'kind') ?? '') ||
    (path === '.' && !isOwn);
  const isPatch = !source && path === '.';
  return {
    folders: isForeign || isPatch ? [] : [path],
    isRecursive: true,
    otherRepository: isOwn ? undefined : sourceUrl,
    revision:
      ref('commit') ?? name ?? (tag ? `refs/tags/${tag}` : ref('branch')),
  };
}

function applicationPaths(application: Fields, url: string) {
  const single = valueAt(application, 'spec', 'source');
  const sources = single ? [single] : listAt(application, 'spec', 'sources');
  const inGit = sources.filter(source => !textAt(source, 'chart'));
  const own = inGit.find(source =>
    isSameRepository(textAt(source, 'repoURL') ?? '', url),
  );
  const revision = textAt(own ?? inGit[0], 'targetRevision');
  const folders = inGit
    .flatMap(it => textAt(it, 'path') ?? [])
    .map(it => joinPath(it));
  const option = (key: string) => textAt(inGit[0], 'directory', key);
  return {
    folders,
    remoteCharts: sources.flatMap(it => textAt(it, 'chart') ?? []),
    // An Application with `directory.include` usually deploys only other Applications,
    // and not the other manifests in its subfolders.
    isRecursive: option('recurse') === 'true' && !option('include'),
    overrides: ['', `-${nameIn(application)}`].flatMap(suffix =>
      folders.map(it => joinPath(it, `.argocd-source${suffix}.yaml`)),
    ),
    valueFiles: sources.flatMap(source =>
      listAt(source, 'helm', 'valueFiles').map(file =>
        // `$values/` and `/` both start at the root of a repository.
        /^[$/]/.test(`${file}`)
          ? joinPath(`${file}`.replace(/^\$[^/]*/, ''))
          : joinPath(textAt(source, 'path') ?? '', `${file}`),
      ),
    ),
    values: sources.flatMap(
      it =>
        valueAt(it, 'helm', 'valuesObject') ??
        valueAt(it, 'helm', 'values') ??
        [],
    ),
    parameters: sources
      .flatMap(source => listAt(source, 'helm', 'parameters'))
      .map(it => `${textAt(it, 'name')}=${textAt(it, 'value') ?? ''}`),
    revision: revision === 'HEAD' ? undefined : revision,
    otherRepository: own ? undefined : textAt(inGit[0], 'repoURL'),
  };
}
