import {
  formatOfFile,
  fullImageName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { posix } from 'node:path';
import { keyPath } from '../generate/keyPath';
import { unique } from '../generate/lists';
import { lastSegment } from './imageValues';
import { Manifest, nameIn, textAt } from './Manifests';
import { Artifact, Checkout, Draft, Place, Stage } from './model';
import { isAlias } from './VersionField';

const VERSION = '${{ freight.version }}';

const documentOf = (it: Place) => `${it.file} ${it.manifest?.index}`;

/** The other images that keys name, which get the same tag. */
export function siblingsIn({ fields }: Stage, { repository }: Artifact) {
  const others = fields
    .filter(it => it.namedBy && it.repository && !isAlias(it))
    .filter(it => lastSegment(it.repository!) !== lastSegment(repository));
  return others.length < fields.length ? others : [];
}

/** The repositories that a stage pulls from, other than the subscribed one and its proxies. */
export function otherRepositories(stage: Stage, artifact: Artifact) {
  const siblings = siblingsIn(stage, artifact);
  const source = `/${fullImageName(artifact.repository)}`;
  const repositories = stage.fields
    .filter(it => !it.chart && !isAlias(it) && !siblings.includes(it))
    .flatMap(it => it.repository ?? [])
    .filter(it => !`/${fullImageName(it)}`.endsWith(source));
  return unique(repositories);
}

/** The lock file and the archives that must change with a chart's dependency. */
export function lockedFiles({ file, chart }: Place, files: string[]) {
  const [lock, archives] = ['Chart.lock', 'charts'].map(name =>
    posix.join(file, '..', name),
  );
  return chart && posix.basename(file) === 'Chart.yaml' && files.includes(lock)
    ? [lock, archives]
    : [];
}

/** Returns the steps that write a version, one for each document. */
export function editsOf(stage: Stage, draft: Draft) {
  return [...Map.groupBy(stage.fields, documentOf).values()].map(it =>
    edit(it, stage, draft),
  );
}

/** Whether a promotion does more than the one edit of a strategy. */
export function needsSteps(stage: Stage, draft: Draft): boolean {
  const edits = editsOf(stage, draft);
  return (
    edits.length + otherRepositories(stage, draft.artifact).length > 1 ||
    edits[0].uses === 'helm-update-chart'
  );
}

/** Returns the key of a strategy that names the version in the document of a field. */
export function toStrategyKey(field: Place, stage: Stage, draft: Draft) {
  const fields = stage.fields.filter(
    it => documentOf(it) === documentOf(field),
  );
  const key = field.manifest ? 'update' : 'kustomize';
  return { [key]: editFields(fields, stage, draft).with };
}

function edit(fields: Place[], stage: Stage, draft: Draft) {
  const [{ file, manifest, chart, repository }] = fields;
  if (manifest && lockedFiles(fields[0], draft.checkout.files).length > 0) {
    const charts = [{ repository, name: chart, version: VERSION }];
    return {
      uses: 'helm-update-chart',
      with: { path: posix.dirname(file), charts, keepLocked: true },
    };
  }
  return editFields(fields, stage, draft);
}

function editFields(
  fields: Place[],
  stage: Stage,
  { artifact, checkout }: Draft,
) {
  const [{ path, file, manifest }] = fields;
  const image = lastSegment(artifact.repository);
  // A version has the digest of only one image.
  const digestOf = (field: Place) =>
    field.digest && !siblingsIn(stage, artifact).includes(field)
      ? `\${{ freight.images['${image}'].digest }}`
      : undefined;
  if (!manifest) {
    const images = fields.map(field => ({
      name: field.overlayImage!,
      newName: isAlias(field) ? artifact.repository : undefined,
      tag: VERSION,
      digest: digestOf(field),
    }));
    const isDefault = images.every(({ name }) => name === artifact.repository);
    return {
      uses: 'kustomize-set-image',
      with: { path, ...(!isDefault && { images }) },
    };
  }
  const values = fields.flatMap(field => {
    const { key, digestKey } = field;
    const prefix = isAlias(field)
      ? field.prefix!.replace(/[^=]*$/, `${artifact.repository}:`)
      : (field.prefix ?? '');
    const digest = digestOf(field) ?? '';
    const pin = digest && !digestKey ? `@${digest}` : '';
    return [
      [keyPath(key, manifest.value), `${prefix}${VERSION}${pin}`],
      ...(digestKey ? [[keyPath(digestKey, manifest.value), digest]] : []),
    ];
  });
  return {
    uses: `${formatOfFile(file)}-update`,
    with: {
      path: file,
      document: documentSelector(manifest, checkout),
      set: Object.fromEntries(values),
      create: fields.some(({ isInherited }) => isInherited) || undefined,
    },
  };
}

/** Prefers names to a position, which changes when a document is added. */
function documentSelector(
  { file, value, index }: Manifest,
  checkout: Checkout,
) {
  const documents = checkout.manifests.inFile(file);
  if (documents.length === 1) {
    return undefined;
  }
  const identity = (document: unknown) => ({
    kind: textAt(document, 'kind') ?? '',
    'metadata.name': nameIn(document) ?? '',
  });
  const identities = documents.map(it => JSON.stringify(identity(it.value)));
  return value.kind && unique(identities).length === documents.length
    ? identity(value)
    : index;
}
