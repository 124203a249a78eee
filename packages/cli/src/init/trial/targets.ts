import { posix } from 'node:path';
import { environmentOf } from '../../generate/environmentNames';
import { Controller } from '../controllers';
import { Checkout, Draft, PipelineStage, Place, Stage } from '../model';
import { likelyCharts } from '../versionFields';

/** The inputs of `helm template`. */
export type HelmInputs = Pick<Controller, 'folders' | 'valueFiles'> &
  Partial<Controller>;

/** Something to render: an overlay, a Helm release or a plain file. */
export interface RenderTarget {
  path: string;
  /** The files in which a promotion could change it. */
  inputs: string[];
  /** Whether it must change. The targets of other environments must not. */
  isOwn?: boolean;
  isOverlay?: boolean;
  release?: HelmInputs;
}

/** Returns the overlays, Helm releases or files to render in order to check a stage's edit. */
export function targetsOf(stage: Stage, checkout: Checkout) {
  const targets = stage.fields.flatMap(it => innermost(it, stage, checkout));
  return [
    ...Map.groupBy(targets, it => `${it.path} ${it.inputs}`).values(),
  ].map(([it]) => it);
}

function innermost(
  field: Place,
  stage: Stage,
  checkout: Checkout,
): RenderTarget[] {
  const { file, manifest, chart } = field;
  const readers = checkout.overlays.filter(
    it =>
      it.files.includes(file) && it.kustomization.value.kind !== 'Component',
  );
  if (readers.length > 0) {
    return readers
      .filter(it => !readers.some(other => it.bases.includes(other.folder)))
      .map(it => ({ path: it.folder, inputs: it.files, isOverlay: true }));
  }
  if (manifest?.value.kind || field.path !== file) {
    return [{ path: file, inputs: [file] }];
  }
  const isChart = !chart && posix.basename(file) === 'Chart.yaml';
  const charts = isChart ? [posix.dirname(file)] : likelyCharts(file, checkout);
  const named = stage.controllers.filter(it => it.valueFiles.includes(file));
  const guessed = {
    folders: charts.length === 1 ? charts : [],
    valueFiles: isChart ? [] : [file],
  };
  return (named.length > 0 ? named : [guessed]).map(release => ({
    path: file,
    inputs: release.folders
      .flatMap(it => [`${it}/values.yaml`, `${it}/Chart.yaml`])
      .concat(release.valueFiles),
    release,
  }));
}

/**
 * Returns the outer overlays that name an environment and include a stage, but
 * no other one. They can override its version, or pass it on to another
 * environment.
 */
export function outerTargets(
  stage: PipelineStage,
  draft: Draft,
): RenderTarget[] {
  const { overlays } = draft.checkout;
  const rankOf = (path: string) => environmentOf(path, draft.component)?.rank;
  const rank = rankOf(stage.fields[0].path);
  const includes = (files: string[], { fields, branch }: PipelineStage) =>
    branch === stage.branch && fields.some(({ file }) => files.includes(file));
  const inner = overlays.filter(it => includes(it.files, stage));
  return inner
    .filter(it => rank !== undefined && rankOf(it.folder) !== undefined)
    .filter(({ bases }) => inner.some(it => bases.includes(it.folder)))
    .filter(
      ({ files }) =>
        !draft.stages.some(it => it !== stage && includes(files, it)),
    )
    .map(({ folder: path, files: inputs }) => ({
      path,
      inputs,
      isOverlay: true,
      isOwn: rankOf(path) === rank,
    }));
}
