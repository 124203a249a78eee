import { fullImageName } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  environmentOf,
  withoutEnvironment,
} from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { Place } from './candidates';
import { gitIn } from './checkout';
import { imageValues } from './imageValues';
import { Draft } from './pipeline';
import { wrappersOf } from './trial/targets';
import { Repository } from './versionFields';

/** A path that has the component's image or chart, but is not a stage. */
export interface LeftOut {
  path: string;
  reason: string;
}

/** Documentation, CI workflows and Flux's image scans deploy nothing. */
export const IGNORED = [':!*.md', ':!*.rst', ':!*.adoc', ':!.*'];

/**
 * Lists the other places, and the files that only a text search finds.
 *
 * @param places - all that have the version, of which `others` are in no stage
 */
export async function findLeftOut(
  { name: component, checkout, artifact, stages }: Draft,
  repository: Repository,
  { places, others }: { places: Place[]; others: Place[] },
): Promise<LeftOut[]> {
  const { overlays, manifests } = repository;
  const describe = ({ field }: Place): LeftOut[] => {
    const { path, isInherited, tag, digest } = field;
    const inputs = overlays.find(it => it.folder === path)?.files ?? [];
    const base = stages.find(it =>
      it.fields.some(f => inputs.includes(f.file)),
    );
    if (!base || !isInherited) {
      return [{ path, reason: `has ${tag ?? digest ?? 'no version'}` }];
    }
    // The stage's verdict covers its own outer overlays.
    const rest = stages.filter(it => it !== base);
    return wrappersOf(base, rest, repository, component).some(
      it => it.isOwn && it.target.path === path,
    )
      ? []
      : [{ path, reason: `inherits its version from ${base.name}` }];
  };
  const name = fullImageName(artifact.repository).replace(
    /^docker\.io\/(library\/)?/,
    '',
  );
  const pattern = `${name.replaceAll('.', '\\.')}([^[:alnum:]_./-]|$)`;
  const found = artifact.chart
    ? undefined
    : await gitIn(checkout.root)(
        'grep',
        '-zlIE',
        '-e',
        pattern,
        '--',
        ...IGNORED,
      );
  const known = new Set(places.map(({ field }) => field.file));
  const isInput = (file: string) =>
    overlays.some(
      it => known.has(it.kustomization.file) && it.files.includes(file),
    ) &&
    manifests
      .inFile(file)
      .some(({ value }) =>
        imageValues(value).some(it => it.repository?.endsWith(name)),
      );
  const isScan = (file: string) =>
    manifests.inFile(file).some(it => it.value.kind === 'ImageRepository');
  const mentions = (found ?? '')
    .split('\0')
    .filter(file => file && !known.has(file) && !isInput(file) && !isScan(file))
    .map(path => ({ path, reason: 'mentions the image' }));
  // An environment can set its version in a way that is not read.
  const siblings = manifests.files.flatMap(path => {
    const like = stages.find(({ fields }) =>
      fields.some(
        it => withoutEnvironment(it.file) === withoutEnvironment(path),
      ),
    );
    return like && !known.has(path) && environmentOf(path, component)
      ? {
          path,
          reason: `is like the file of ${like.name}, but has no readable version`,
        }
      : [];
  });
  const all = [...others.flatMap(describe), ...mentions, ...siblings];
  return unique(all.map(({ path }) => path)).map(
    path => all.find(it => it.path === path)!,
  );
}
