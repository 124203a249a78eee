import { posix } from 'node:path';
import { environmentOf, rankOf, wordsOf } from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { Controller } from './controllers';
import { layerOf } from './deployers';
import { isInside } from './Manifests';
import { Checkout, NamedStage, Place } from './model';
import { overlayAt } from './overlays';

/** A place in one environment, with the controllers of that environment. */
export interface Candidate {
  field: Place;
  controllers: Controller[];
  rank: number;
  words: string[];
  /** The path before the segment that names the environment, and the segments after it. */
  parent?: string;
  rest?: string[];
}

/**
 * Assigns places to environments: to the given stages, or else by the words in
 * their paths or in the names of their controllers.
 */
export function toCandidates(
  places: Place[],
  named: NamedStage[],
  component: string,
) {
  const names = unique(named.map(({ name }) => name));
  const innerFirst = [...named].sort((a, b) => b.path.length - a.path.length);
  const environmentFor = ({ name, namespace, revision }: Controller) =>
    [name, namespace, revision]
      .map(text => environmentOf(text ?? '', component))
      .find(Boolean);
  return places.flatMap((field): Candidate[] => {
    const { controllers, namedBy } = field;
    if (named.length > 0) {
      const around = innerFirst.filter(
        it => !it.key && isInside(field.file, it.path),
      );
      const own =
        namedBy ??
        around.filter(it => it.path === around[0].path).map(it => it.name);
      return own.map(name => ({
        field,
        rank: names.indexOf(name),
        words: [name],
        // Stages that share a path are deployed from different branches.
        controllers: controllers.filter(
          it =>
            own.length === 1 ||
            environmentFor(it)?.rank === rankOf(wordsOf(name)),
        ),
      }));
    }
    const byPath = environmentOf(field.path, component);
    if (byPath) {
      return [{ field, controllers, ...byPath }];
    }
    // A field that two objects read from one branch is a shared default.
    return controllers.flatMap(controller => {
      const { name, namespace, revision } = controller;
      const environment = environmentFor(controller);
      const isShared = controllers.some(
        other =>
          other.kind === controller.kind &&
          other.revision === revision &&
          (other.name !== name || other.namespace !== namespace),
      );
      return environment && !isShared && layerOf(controller, field) >= 0
        ? [{ field, controllers: [controller], ...environment }]
        : [];
    });
  });
}

/** Removes the fields whose values never reach a cluster, unless a key names them. */
export function withoutOverridden(all: Candidate[], { overlays }: Checkout) {
  const overlayOf = ({ field }: Candidate) => overlayAt(field.path, overlays);
  const hasBase = (outer: Candidate, inner: Candidate) =>
    overlayOf(outer)?.bases.includes(inner.field.path);
  const includes = (outer: Candidate, inner: Candidate) =>
    outer.rank === inner.rank && hasBase(outer, inner);
  // Drop a base that is inside the folder of a stage's overlay if the overlays of other
  // stages include it too. It is shared, although its path names one environment.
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
  const isEffective = (candidate: Candidate) => {
    const { field, rank, controllers } = candidate;
    const peers = candidates.filter(it => it.rank === rank).map(it => it.field);
    const winsIn = (reader: Controller) => {
      const layers = peers
        .filter(it => layerOf(reader, it) >= 0)
        .sort((a, b) => layerOf(reader, a) - layerOf(reader, b));
      const winner = layers.findLast(it => !it.isInherited) ?? layers[0];
      return layerOf(reader, winner) === layerOf(reader, field);
    };
    const readers = controllers.filter(it => layerOf(it, field) >= 0);
    const isStray =
      field.isInherited &&
      !field.overlayImage &&
      peers.some(it => !it.isInherited);
    const isUnlisted =
      field.manifest?.value.kind &&
      peers.some(it => it.path === posix.dirname(field.path)) &&
      !overlays.some(it => it.files.includes(field.file));
    return (
      (readers.length > 0 ? readers.some(winsIn) : !isStray) &&
      !isUnlisted &&
      !candidates.some(
        other =>
          (includes(other, candidate) && overrides(other)) ||
          (includes(candidate, other) && !overrides(candidate)),
      )
    );
  };
  return candidates.filter(it => it.field.namedBy ?? isEffective(it));
}
