import { isScalar, parseAllDocuments } from 'yaml';
import { unique } from '../generate/lists';
import { needsSteps, siblingsIn } from './edits';
import { listAt, Manifests, textAt } from './Manifests';
import { Artifact, Draft, Marker, PipelineStage, Place, Stage } from './model';

const MARKER = /"\$imagepolicy":\s*"[^:"]+:([^:"]+)/;
const GUIDE = 'docs/guides/take-over.md';

const listFiles = (markers: Marker[]) =>
  unique(markers.map(it => it.field.file)).join(', ');

/** Whether Flux's image automation writes the version of the stage. */
export const isExternal = (stage: PipelineStage) => stage.markers.length > 0;

/** Finds the markers of a stage's version, without those of other images that get the same tag. */
export function findVersionMarkers(
  stage: Stage,
  artifact: Artifact,
  manifests: Manifests,
): Marker[] {
  const siblings = siblingsIn(stage, artifact);
  return stage.fields
    .filter(field => !siblings.includes(field))
    .flatMap(field => findMarkers(field, manifests));
}

/** Explains what a stage's markers mean for the pipeline. */
export function describeMarkers(stage: PipelineStage, draft: Draft): string[] {
  const { name, fields, isProduction } = stage;
  const { checkout, pullRequest } = draft;
  const markers = fields.flatMap(it => findMarkers(it, checkout.manifests));
  if (markers.length === 0) {
    return [];
  }
  const files = listFiles(markers);
  if (!isExternal(stage)) {
    return [
      `Promotions to ${name} also set an image that has an \`$imagepolicy\` marker in ${files}. Remove the marker, or Flux overwrites them.`,
    ];
  }
  const strategy = pullRequest && isProduction ? 'pull-request' : 'commit';
  const change = needsSteps(stage, draft)
    ? 'run this command again with --force, because one edit is not enough there'
    : `change its \`strategy\` to \`${strategy}\``;
  return [
    `${name} is external, because its version has an \`$imagepolicy\` marker in ${files}. Flux keeps deploying it, and Promotions only watches. To take it over, remove the marker, ${change}, and grant the rights to write. See ${GUIDE}.`,
    ...(isProduction
      ? [
          `No approval or freeze can stop a release to ${name} until you take it over.`,
        ]
      : []),
  ];
}

/** Finds the `$imagepolicy` markers on a field's own lines. Its file can also have those of other services. */
function findMarkers(field: Place, manifests: Manifests): Marker[] {
  const { file, manifest, overlayImage, tag, prefix = '' } = field;
  const text = manifests.inputs.find(it => it.file === file)?.text ?? '';
  if (field.isInherited || !MARKER.test(text)) {
    return [];
  }
  const { index, value } = manifest ?? manifests.inFile(file)[0];
  const entry = listAt(value, 'images').findLastIndex(
    it => textAt(it, 'name') === overlayImage,
  );
  const key = manifest ? field.key : ['images', entry, 'newTag'];
  const document = parseAllDocuments(text)[index];
  // An anchor can define the value on another line.
  const node = [document?.getIn(key, true)].find(isScalar) ?? document;
  const [start, end] = node?.range ?? [0, 0];
  return `${text.slice(start, end)}${text.slice(end).split('\n', 1)}`
    .split('\n')
    .filter(line => line.includes(`${prefix}${tag}`) && MARKER.test(line))
    .map(line => ({ field, name: MARKER.exec(line)![1] }));
}
