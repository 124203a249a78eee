import { fullImageName } from '@promotions/backstage-plugin-promotions-common/internal';
import { posix } from 'node:path';
import {
  environmentOf,
  mentions,
  withoutEnvironment,
} from '../generate/environmentNames';
import { gitIn } from './checkout';
import { isPreview } from './deployers';
import { imageValues } from './imageValues';
import { matchesPath } from './Manifests';
import { Checkout, Draft, Place, Request, Stage } from './model';
import { overlayAt } from './overlays';
import { outerTargets } from './trial/targets';
import { findChartsByPath } from './versionFields';

/** A path that has the component's image or chart, but is not a stage. */
export interface LeftOut {
  path: string;
  reason: string;
}

/** Documentation and CI workflows deploy nothing. */
const IGNORED = [':!*.md', ':!*.rst', ':!*.adoc', ':!.*'];

/** The other files that a place includes or overrides. */
export function inputsOf(place: Place, { overlays }: Checkout): string[] {
  const { path, file, manifest, controllers } = place;
  const filesOf = (folder: string) => overlayAt(folder, overlays)?.files ?? [];
  const inputsIn = (it: string) => [...filesOf(it), `${it}/values.yaml`];
  return [
    ...filesOf(path),
    ...overlays
      .filter(it => path === file && it.files.includes(file))
      .flatMap(({ files }) => files.slice(0, files.indexOf(file))),
    ...controllers
      .filter(it => it.valueFiles.includes(file) || it.manifest === manifest)
      .flatMap(it => [...it.valueFiles, ...it.folders.flatMap(inputsIn)]),
  ].filter(it => it !== file);
}

/** The places that are neither a stage, nor a default of another place. */
export function otherPlaces(all: Place[], stages: Stage[], checkout: Checkout) {
  const written = stages.flatMap(({ fields }) => fields.map(it => it.file));
  // A chart's values are defaults, unless each environment has a chart of its own.
  const parentOf = (file: string) => posix.join(file, '../..');
  const defaults = checkout.files
    .filter(file => posix.basename(file) === 'Chart.yaml')
    .map(file => posix.join(file, '../values.yaml'));
  const parents = written.filter(it => defaults.includes(it)).map(parentOf);
  const covered = new Set([
    ...written,
    ...all.flatMap(it => inputsOf(it, checkout)),
    ...defaults.filter(it => !parents.includes(parentOf(it))),
  ]);
  return all.filter(it => !covered.has(it.file));
}

/** Whether a place names no image, and is deployed with a chart that no stage uses. */
function isOtherChart({ repository, controllers }: Place, stages: Stage[]) {
  const own = stages.flatMap(it => it.controllers);
  const charts = own.flatMap(it => it.remoteCharts ?? []);
  return (
    !repository &&
    own.length > 0 &&
    controllers.every(
      ({ remoteCharts = [] }) =>
        remoteCharts.length > 0 &&
        !remoteCharts.some(it => charts.includes(it)),
    )
  );
}

/**
 * Whether there is evidence that a place sets the component's version. A key such
 * as `image.tag` is none, because the values of most charts have it.
 */
export function setsArtifact(
  place: Place,
  stages: Stage[],
  { component, checkout }: Request,
) {
  const { file, key, manifest, repository, controllers } = place;
  if (!manifest || manifest.value.kind || place.chart) {
    return true;
  }
  if (controllers.length > 0) {
    return !isOtherChart(place, stages);
  }
  const namesImage = imageValues(manifest.value).some(
    it => it.repository && `${it.key}` === `${key}`,
  );
  const inheritsImage = repository && findChartsByPath(file, checkout)[0];
  const isBesideStage = stages
    .flatMap(it => it.fields)
    .flatMap(it => siblingPatterns(it.file, component))
    .some(glob => matchesPath(glob, file));
  return Boolean(
    namesImage ||
    inheritsImage ||
    isBesideStage ||
    mentions(key.join('.'), component),
  );
}

/** The paths at which other environments would have a stage's file. */
function siblingPatterns(file: string, component: string): string[] {
  const { parent = posix.join(file, '../..'), rest = [posix.basename(file)] } =
    environmentOf(file, component) ?? {};
  return [posix.join(file, '../*'), posix.join(parent, '*', ...rest)];
}

/** Lists the other places, and the files that only their text or name points to. */
export async function findLeftOut(places: Place[], draft: Draft) {
  const { component, checkout, artifact, stages } = draft;
  const { manifests, root } = checkout;
  // The trial covers the outer overlays of a stage.
  const tried = stages
    .flatMap(it => outerTargets(it, draft))
    .filter(it => it.isOwn);
  const others = otherPlaces(places, stages, checkout)
    .filter(it => setsArtifact(it, stages, draft))
    .filter(
      it => !it.isInherited || !tried.some(({ path }) => path === it.path),
    )
    .map(place => {
      const { path, isInherited, tag, digest } = place;
      if (isPreview(place, checkout)) {
        return { path, reason: 'is deployed only for pull requests' };
      }
      const inputs = isInherited ? inputsOf(place, checkout) : [];
      const base = stages.find(it => inputs.includes(it.fields[0].file));
      const reason = base
        ? `inherits its version from ${base.name}`
        : `has ${tag ?? digest ?? 'no version'}`;
      return { path, reason };
    });
  const name = fullImageName(artifact.repository).replace(
    /^docker\.io\/(library\/)?/,
    '',
  );
  const pattern = `${name.replaceAll('.', '\\.')}([^[:alnum:]_./-]|$)`;
  const grep = ['grep', '-zlIE', '-e', pattern, '--', ...IGNORED];
  const found = artifact.chart ? '' : await gitIn(root)(...grep);
  const known = new Set([
    ...places.flatMap(it => [it.file, ...inputsOf(it, checkout)]),
    ...manifests.ofKind('ImageRepository', 'fluxcd.io').map(it => it.file),
  ]);
  const mentioning = (found ?? '')
    .split('\0')
    .filter(file => file && !known.has(file))
    .map(path => ({ path, reason: 'mentions the image' }));
  // Also list the files that are named like a stage's file, but for another
  // environment. They may set the version in a form that this command does not
  // recognize.
  const forms = stages.map(it => withoutEnvironment(it.fields[0].file));
  const unread = manifests.files
    .filter(path => forms.includes(withoutEnvironment(path)))
    .filter(path => !known.has(path) && environmentOf(path, component))
    .map(path => ({
      path,
      reason: "is like a stage's file, but has no readable version",
    }));
  const all: LeftOut[] = [...others, ...mentioning, ...unread];
  return [...Map.groupBy(all, it => it.path).values()].map(([first]) => first);
}
