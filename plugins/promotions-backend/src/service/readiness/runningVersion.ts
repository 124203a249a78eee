import {
  Freight,
  Stage,
  artifactVersion,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  baseName,
  displayVersion,
  imagesIn,
  isFileHash,
  readServing,
  readVersionFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { DeclaredPush } from '../../execution/desiredState/declaredPushes';
import { Files, withValues } from '../../execution/desiredState/fieldValues';
import { Subject } from './nextVersion';

/**
 * Describes the fields that a promotion would overwrite, although they do not have the version
 * that the stage runs. They probably belong to another image or stage. Their values stay hidden.
 */
export async function describeOtherValues(
  { stored }: Subject,
  { name }: Stage,
  pushes: DeclaredPush[],
  files: Files,
): Promise<string[]> {
  const stage = stored?.pipeline.stages.find(it => it.name === name);
  if (!stored || !stage) {
    return [];
  }
  const ids = readServing(readVersionFacts(stored, stage)).facts.flatMap(
    ({ given, promoted }) => [given?.freight ?? [], promoted ?? []].flat(),
  );
  const running = stored.freight.filter(it => ids.includes(it.id));
  // Also accept versions that are in git but do not run: git still has a version
  // after a rollback in the cluster, and after a failed sync.
  const written = stored.promotions
    .filter(it => it.stage === name && it.landing)
    .flatMap(it => it.freight);
  const undeployed = stored.freight.filter(
    ({ id, status }) =>
      written.includes(id) || Object.hasOwn(status.rolledBackFrom ?? {}, name),
  );
  const versions = [...running, ...undeployed]
    .flatMap(it => it.artifacts)
    .flatMap(it => [artifactVersion(it), it.kind === 'image' && it.digest]);
  const found = await Promise.all(
    pushes.map(async push => {
      const all = await withValues(push.fields, files).catch(() => []);
      const fields = all.filter(it => it.value && !isFileHash(it));
      const isRunning = fields.some(
        field =>
          versions.some(it => it && field.value!.includes(it)) &&
          !namesOtherImage(field, running),
      );
      return running.length > 0 && fields.length > 0 && !isRunning
        ? `${name} runs ${displayVersion(running[0])}, but ${
            fields[0].path
          } has another version or image where a promotion would write. Check that the file and the key are those of this image and stage. If they are, the cluster differs from git, and the stage's card says what to do.`
        : [];
    }),
  );
  return found.flat();
}

/**
 * Whether the `repository` next to a tag field names an image that the running freight does
 * not have. Does not apply to a kustomization's entry, which is already selected by the
 * image's name.
 */
function namesOtherImage(
  { image, key = [] }: VersionField,
  running: Freight[],
): boolean {
  const names = imagesIn(running).map(it => baseName(it.repository));
  return (
    image !== undefined &&
    names.length > 0 &&
    !key.some(it => it.startsWith('name=')) &&
    !names.includes(baseName(image))
  );
}
