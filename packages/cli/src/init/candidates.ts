import { posix } from 'node:path';
import { Controller } from './controllers';
import { Environment, environmentOf } from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { isInside } from './Manifests';
import { VersionField } from './VersionField';
import { Repository } from './versionFields';

/** A version field, and the objects that deploy it. */
export interface Place {
  field: VersionField;
  controllers: Controller[];
}

/** A place that belongs to one environment. */
export interface Candidate extends Place {
  environment: Environment;
}

/** A stage as `--stage` gives it. */
export interface NamedStage {
  name: string;
  path: string;
}

export function toPlace(field: VersionField, repository: Repository): Place {
  const controllers = repository.controllers.filter(controller =>
    deploys(controller, field, repository),
  );
  return { field, controllers };
}

/**
 * Assigns fields to environments: to the given stages, or else by the words in
 * their paths or in the names of their controllers.
 */
export function toCandidates(
  places: Place[],
  { component, stages }: { component: string; stages: NamedStage[] },
): Candidate[] {
  const names = unique(stages.map(({ name }) => name));
  const innerFirst = [...stages].sort((a, b) => b.path.length - a.path.length);
  return places.flatMap(({ field, controllers }): Candidate[] => {
    if (stages.length > 0) {
      const { name = '' } =
        innerFirst.find(({ path }) => isInside(field.file, path)) ?? {};
      const rank = names.indexOf(name);
      const environment = { rank, words: [name], parent: '', rest: [] };
      return rank < 0 ? [] : [{ field, environment, controllers }];
    }
    const byPath = environmentOf(field.path, component);
    if (byPath) {
      return [{ field, environment: byPath, controllers }];
    }
    // A field that two objects read from one branch is a shared default.
    return controllers.flatMap(controller => {
      const { name, namespace, revision } = controller;
      const environment = [name, namespace, revision]
        .map(text => environmentOf(text ?? '', component))
        .find(Boolean);
      const isShared = controllers.some(
        other =>
          other.kind === controller.kind &&
          other.revision === revision &&
          (other.name !== name || other.namespace !== namespace),
      );
      return environment && !isShared && layerOf(controller, field) >= 0
        ? [{ field, environment, controllers: [controller] }]
        : [];
    });
  });
}

/** Removes the fields whose values never reach a cluster. */
export function withoutOverridden(
  all: Candidate[],
  { overlays }: Repository,
): Candidate[] {
  const overlayOf = ({ field }: Candidate) =>
    overlays.find(({ folder }) => folder === field.path);
  const hasBase = (outer: Candidate, inner: Candidate) =>
    overlayOf(outer)?.bases.includes(inner.field.path);
  const includes = (outer: Candidate, inner: Candidate) =>
    outer.environment.rank === inner.environment.rank && hasBase(outer, inner);
  // A stage's folder can contain the base of other stages.
  const candidates = all.filter(
    base =>
      !all.some(
        it => includes(it, base) && isInside(base.field.path, it.field.path),
      ) || !all.some(it => hasBase(it, base) && !includes(it, base)),
  );
  // An outer overlay wins if it sets the version, or has containers that the inner ones lack.
  const overrides = (outer: Candidate) => {
    const inner = candidates.filter(it => includes(outer, it));
    return (
      !outer.field.isInherited ||
      (inner.every(it => it.field.isInherited) &&
        overlayOf(outer)?.containers.some(
          ({ repository, manifest }) =>
            repository === outer.field.overlayImage &&
            !inner.some(it => overlayOf(it)?.manifests.includes(manifest)),
        ))
    );
  };
  const isUnlisted = ({ field }: Candidate, other: Candidate) =>
    field.manifest?.value.kind &&
    other.field.path === posix.dirname(field.path) &&
    !overlays.some(it => it.files.includes(field.file));
  const winsIn = (
    controller: Controller,
    { field, environment }: Candidate,
  ) => {
    const layers = candidates
      .filter(other => other.environment.rank === environment.rank)
      .map(other => other.field)
      .filter(other => layerOf(controller, other) >= 0)
      .sort((a, b) => layerOf(controller, a) - layerOf(controller, b));
    const winner = layers.findLast(it => !it.isInherited) ?? layers[0];
    return layerOf(controller, winner) === layerOf(controller, field);
  };
  return candidates.filter(candidate => {
    const { field, environment, controllers } = candidate;
    const readers = controllers.filter(it => layerOf(it, field) >= 0);
    const isStray =
      field.isInherited &&
      readers.length === 0 &&
      !field.overlayImage &&
      candidates.some(
        other =>
          !other.field.isInherited &&
          other.environment.rank === environment.rank,
      );
    return (
      !isStray &&
      (readers.length === 0 || readers.some(it => winsIn(it, candidate))) &&
      !candidates.some(
        other =>
          isUnlisted(candidate, other) ||
          (includes(other, candidate) && overrides(other)) ||
          (includes(candidate, other) && !overrides(candidate)),
      )
    );
  });
}

/** The precedence of a field among a controller's own inputs, or -1. */
function layerOf(controller: Controller, field: VersionField): number {
  const paths = [...controller.folders, ...controller.valueFiles];
  return controller.manifest === field.manifest
    ? paths.length
    : paths.lastIndexOf(field.path);
}

function deploys(
  controller: Controller,
  field: VersionField,
  { overlays }: Repository,
): boolean {
  return (
    layerOf(controller, field) >= 0 ||
    controller.folders.some(folder => {
      const overlay = overlays.find(it => it.folder === folder);
      if (overlay) {
        return (
          overlay.bases.includes(field.path) ||
          overlay.manifests.some(manifest => manifest === field.manifest)
        );
      }
      if (!field.manifest?.value.kind && !field.overlayImage) {
        return false;
      }
      // Only Flux reads subfolders by default.
      return controller.kind === 'Kustomization'
        ? isInside(field.path, folder)
        : posix.dirname(field.path) === folder;
    })
  );
}
