import { environmentOf } from '../../generate/environmentNames';
import { unique } from '../../generate/lists';
import { Controller } from '../controllers';
import { Stage } from '../stages';
import { VersionField } from '../VersionField';
import { likelyCharts, Repository } from '../versionFields';

/** The inputs of `helm template`. */
export type Release = Pick<
  Controller,
  'folders' | 'valueFiles' | 'values' | 'parameters'
>;

/** Something to render: an overlay, a Helm release or a plain file. */
export interface Target {
  path: string;
  /** The files in which a promotion could change it. */
  inputs: string[];
  isOverlay?: boolean;
  release?: Release;
}

/** Returns what shows the effect of a stage's edit. */
export function targetsOf(
  { fields, controllers }: Stage,
  repository: Repository,
) {
  const targets = fields.flatMap(field =>
    innermost(field, controllers, repository),
  );
  const keyOf = (it: Target) => `${it.path} ${it.inputs}`;
  return unique(targets.map(keyOf)).map(
    key => targets.find(it => keyOf(it) === key)!,
  );
}

function innermost(
  { file, manifest }: VersionField,
  controllers: Controller[],
  { overlays, manifests }: Repository,
): Target[] {
  const readers = overlays.filter(
    it =>
      it.files.includes(file) && it.kustomization.value.kind !== 'Component',
  );
  if (readers.length > 0) {
    return readers
      .filter(it => !readers.some(other => it.bases.includes(other.folder)))
      .map(it => ({ path: it.folder, inputs: it.files, isOverlay: true }));
  }
  if (manifest?.value.kind) {
    return [{ path: file, inputs: [file] }];
  }
  const charts = likelyCharts(file, manifests);
  const named = controllers.filter(it => it.valueFiles.includes(file));
  const guessed: Release = {
    folders: charts.length === 1 ? charts : [],
    valueFiles: [file],
    values: [],
    parameters: [],
  };
  return (named.length > 0 ? named : [guessed]).map(release => ({
    path: file,
    inputs: [
      ...release.folders.map(it => `${it}/values.yaml`),
      ...release.valueFiles,
    ],
    release,
  }));
}

/**
 * Returns the outer overlays that name an environment and include a stage, but
 * no other one. They can override its version, or pass it on to another
 * environment.
 */
export function wrappersOf(
  stage: Stage,
  others: Stage[],
  { overlays }: Repository,
  component: string,
) {
  const rankOf = (path: string) => environmentOf(path, component)?.rank;
  const rank = rankOf(stage.fields[0].path);
  const includes = (files: string[], { fields }: Stage) =>
    fields.some(({ file }) => files.includes(file));
  return overlays
    .filter(
      ({ folder, files, bases }) =>
        rank !== undefined &&
        rankOf(folder) !== undefined &&
        overlays.some(
          it => bases.includes(it.folder) && includes(it.files, stage),
        ) &&
        !others.some(other => includes(files, other)),
    )
    .map(({ folder, files }) => ({
      target: { path: folder, inputs: files, isOverlay: true },
      isOwn: rankOf(folder) === rank,
    }));
}
