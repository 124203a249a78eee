import { posix } from 'node:path';
import { Controller, findControllers } from './controllers';
import { isInside, Manifests, matchesPath } from './Manifests';
import { Checkout } from './model';
import { overlayAt } from './overlays';
import { VersionField } from './VersionField';

const VARIABLE = /\{\{.*?\}\}|\$\{.*?\}/gs;
const PULL_REQUEST_NUMBER = /\{\{-?\s*\.?number\s*-?\}\}/g;

/** The precedence of a field among a controller's own inputs, or -1. */
export function layerOf(controller: Controller, field: VersionField): number {
  const { folders, valueFiles, manifest, overrides = [] } = controller;
  const layers = [...folders, ...valueFiles, manifest, ...overrides];
  return layers.findLastIndex(
    it => it === field.path || it === field.file || it === field.manifest,
  );
}

/** Whether a controller deploys a field. */
export function deploys(
  controller: Controller,
  field: VersionField,
  { overlays }: Checkout,
) {
  const { path, file, manifest } = field;
  const includes = (folder: string) => {
    const overlay = overlayAt(folder, overlays);
    if (overlay) {
      const { bases, manifests, valueFiles } = overlay;
      return (
        bases.includes(path) ||
        manifests.includes(manifest!) ||
        valueFiles.includes(file)
      );
    }
    if (manifest && !manifest.value.kind) {
      return /^(values|Chart)\.yaml$/.test(posix.relative(folder, file));
    }
    const isBelow = controller.isRecursive && isInside(path, folder);
    return isBelow || (path === file && posix.dirname(file) === folder);
  };
  return layerOf(controller, field) >= 0 || controller.folders.some(includes);
}

/** Caches the Applications in Helm templates, because every proposal is checked against them. */
const templated = new WeakMap<Checkout, Controller[]>();

function findTemplated(checkout: Checkout): Controller[] {
  if (!templated.has(checkout)) {
    const templates = checkout.manifests.inputs
      .filter(it => /^kind: Application$[^]*\{\{/m.test(it.text))
      .map(({ file, text }) => ({
        file,
        text: text.replace(VARIABLE, '${}').replace(/^ *\$\{\} *$/gm, ''),
      }));
    templated.set(
      checkout,
      findControllers(new Manifests(templates), checkout.url),
    );
  }
  return templated.get(checkout)!;
}

/**
 * Whether a controller may deploy the field, if the variables in its paths are read as
 * wildcards. Includes the Applications in Helm templates.
 */
export function mayBeDeployed(field: VersionField, checkout: Checkout) {
  const { controllers, overlays } = checkout;
  const folders = [posix.dirname(field.file), ...overlays.map(it => it.folder)];
  // A path that is only variables would fit anything.
  const fitting = (paths: string[], patterns: string[]) =>
    patterns
      .map(it => it.replace(VARIABLE, '*'))
      .filter(glob => /\w/.test(glob))
      .flatMap(glob => paths.filter(path => matchesPath(glob, path)));
  return [...controllers, ...findTemplated(checkout)]
    .map(it => ({
      ...it,
      folders: fitting(folders, it.folders),
      valueFiles: fitting([field.file], it.valueFiles),
    }))
    .some(it => deploys(it, field, checkout));
}

/**
 * Whether only Applications for pull requests deploy a field. The bases of their
 * overlays do not count, because a preview can extend a stage.
 */
export function isPreview(field: VersionField, checkout: Checkout): boolean {
  const { previews, controllers } = checkout;
  const paths = [field.file, posix.dirname(field.file)];
  // Substitute only the pull request number. As a wildcard, a variable such as the
  // branch would also match the paths of stages.
  const isInstance = (template: string, path: string) =>
    (path.match(/\d+/g) ?? ['0']).some(
      number => template.replace(PULL_REQUEST_NUMBER, number) === path,
    );
  const isOwnInput = (preview: Controller) =>
    layerOf(preview, field) >= 0 ||
    [...preview.folders, ...preview.valueFiles].some(template =>
      paths.some(path => isInstance(template, path)),
    );
  return (
    previews.some(isOwnInput) &&
    !controllers.some(it => deploys(it, field, checkout)) &&
    !mayBeDeployed(field, checkout)
  );
}
