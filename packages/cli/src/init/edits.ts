import { fullImageName } from '@promotions/backstage-plugin-promotions-common/engine';
import { posix } from 'node:path';
import { keyPath } from '../generate/keyPath';
import { groupBy, unique } from '../generate/lists';
import { Artifact, lastSegment } from './chooseArtifact';
import { Manifest, Manifests, textAt, valueAt } from './Manifests';
import { Draft } from './pipeline';
import { Stage } from './stages';
import { isAlias, VersionField } from './VersionField';

const VERSION = '${{ freight.version }}';

const digestOf = ({ repository }: Artifact) =>
  `\${{ freight.images['${lastSegment(repository)}'].digest }}`;

/** The repositories that a stage pulls from, other than the subscribed one and its proxies. */
export function otherRepositories({ fields }: Stage, artifact: Artifact) {
  const source = fullImageName(artifact.repository);
  return unique(
    fields
      .filter(it => !isAlias(it))
      .flatMap(({ repository, chart }) =>
        !chart &&
        repository &&
        !`/${fullImageName(repository)}`.endsWith(`/${source}`)
          ? repository
          : [],
      ),
  );
}

/** The lock file and the archives that must change with a chart's dependency. */
export function lockedFiles({ file }: VersionField, files: string[]) {
  const [lock, archives] = ['Chart.lock', 'charts'].map(name =>
    posix.join(file, '..', name),
  );
  return posix.basename(file) === 'Chart.yaml' && files.includes(lock)
    ? [lock, archives]
    : [];
}

/** Returns the steps that write a version, one for each document. */
export function editsOf({ fields }: Stage, draft: Draft) {
  return groupBy(fields, it => `${it.file} ${it.manifest?.index}`).map(group =>
    edit(group, draft),
  );
}

function edit(fields: VersionField[], { artifact, checkout }: Draft) {
  const [{ path, file, manifest, chart, repository }] = fields;
  const digest = digestOf(artifact);
  if (!manifest) {
    const images = fields.map(field => ({
      name: field.overlayImage!,
      newName: isAlias(field) ? artifact.repository : undefined,
      tag: VERSION,
      digest: field.digest && digest,
    }));
    const isDefault = images.every(({ name }) => name === artifact.repository);
    return {
      uses: 'kustomize-set-image',
      with: { path, ...(!isDefault && { images }) },
    };
  }
  if (lockedFiles(fields[0], checkout.files).length > 0) {
    const charts = [{ repository, name: chart, version: VERSION }];
    return {
      uses: 'helm-update-chart',
      with: { path: posix.dirname(file), charts, keepLocked: true },
    };
  }
  const values = fields.flatMap(field => {
    const { key, digestKey } = field;
    const prefix = isAlias(field)
      ? field.prefix!.replace(/[^=]*$/, `${artifact.repository}:`)
      : field.prefix ?? '';
    const pin = field.digest && !digestKey ? `@${digest}` : '';
    return [
      [keyPath(key, manifest.value), `${prefix}${VERSION}${pin}`],
      ...(digestKey ? [[keyPath(digestKey, manifest.value), digest]] : []),
    ];
  });
  return {
    uses: 'yaml-update',
    with: {
      path: file,
      document: documentSelector(manifest, checkout.manifests),
      set: Object.fromEntries(values),
      create: fields.some(({ isInherited }) => isInherited) || undefined,
    },
  };
}

/** Prefers names to a position, which changes when a document is added. */
function documentSelector(
  { file, value, index }: Manifest,
  manifests: Manifests,
) {
  const documents = manifests.inFile(file);
  if (documents.length === 1) {
    return undefined;
  }
  const identity = (document: unknown) => ({
    kind: textAt(document, 'kind') ?? '',
    'metadata.name': textAt(document, 'metadata', 'name') ?? '',
  });
  const identities = documents.map(it => JSON.stringify(identity(it.value)));
  return valueAt(value, 'kind') &&
    unique(identities).length === documents.length
    ? identity(value)
    : index;
}
