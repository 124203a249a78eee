import { isSameRepository } from '@promotions/backstage-plugin-promotions-common/engine';
import { generatedApplications } from './applicationSets';
import { Checkout } from './checkout';
import {
  Fields,
  joinPath,
  listAt,
  Manifest,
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
  /** Helm values files. Later ones take precedence. */
  valueFiles: string[];
  /** The branch, tag or commit that it follows, unless that is `HEAD`. */
  revision?: string;
  /** Another repository that it reads those paths from. */
  otherRepository?: string;
}

export function findControllers({ manifests, url }: Checkout): Controller[] {
  const common = (manifest: Manifest, value = manifest.value) => ({
    manifest,
    name: textAt(value, 'metadata', 'name') ?? '',
    namespace: textAt(value, 'metadata', 'namespace'),
  });
  const application = (manifest: Manifest, value: Fields): Controller => ({
    kind: 'Application',
    ...common(manifest, value),
    ...applicationPaths(value, url),
  });
  return [
    ...manifests
      .ofKind('Application', 'argoproj.io')
      .map(manifest => application(manifest, manifest.value)),
    ...manifests
      .ofKind('ApplicationSet', 'argoproj.io')
      .flatMap(manifest =>
        generatedApplications(manifest, manifests).map(value =>
          application(manifest, value),
        ),
      ),
    ...manifests.ofKind('Kustomization', 'fluxcd.io').map(manifest => ({
      kind: 'Kustomization' as const,
      ...common(manifest),
      folders: [joinPath(textAt(manifest.value, 'spec', 'path') ?? '')],
      valueFiles: [],
    })),
    ...manifests.ofKind('HelmRelease', 'fluxcd.io').map(manifest => {
      const chart = valueAt(manifest.value, 'spec', 'chart', 'spec');
      const isInGit = textAt(chart, 'sourceRef', 'kind') === 'GitRepository';
      const paths = (list: unknown[]) =>
        isInGit ? list.map(path => joinPath(`${path}`)) : [];
      return {
        kind: 'HelmRelease' as const,
        ...common(manifest),
        folders: paths([textAt(chart, 'chart')]),
        valueFiles: paths(listAt(chart, 'valuesFiles')),
      };
    }),
  ];
}

function applicationPaths(application: Fields, url: string) {
  const single = valueAt(application, 'spec', 'source');
  const sources = single ? [single] : listAt(application, 'spec', 'sources');
  const inGit = sources.filter(source => !textAt(source, 'chart'));
  const own = inGit.find(source =>
    isSameRepository(textAt(source, 'repoURL') ?? '', url),
  );
  const revision = textAt(own ?? inGit[0], 'targetRevision');
  return {
    folders: inGit.flatMap(source => {
      const path = textAt(source, 'path');
      return path ? [joinPath(path)] : [];
    }),
    valueFiles: sources.flatMap(source =>
      listAt(source, 'helm', 'valueFiles').map(file =>
        // `$values/` and `/` both start at the root of a repository.
        /^[$/]/.test(`${file}`)
          ? joinPath(`${file}`.replace(/^\$[^/]*/, ''))
          : joinPath(textAt(source, 'path') ?? '', `${file}`),
      ),
    ),
    revision: revision === 'HEAD' ? undefined : revision,
    otherRepository: own ? undefined : textAt(inGit[0], 'repoURL'),
  };
}
