import { Artifact, Freight, ImageArtifact, Stage } from '../../model';
import {
  artifactVersion,
  compareFreight,
  compareReference,
  selectsVersion,
} from '../../versions';
import { artifactKeys } from '../../versions/sameRelease';
import { rolledBackBy } from '../../versions/rollbackPromotion';
import { freightById, rolledBackIds } from '../lookup/lists';
import { SnapshotIndex, StageRollback } from '../lookup/SnapshotIndex';
import { desiredStatesOf, readGiven } from '../../serving';

/*
 * An origin combines its newest image with each new commit or chart, so the
 * artifacts that a rollback removed can return in other freight.
 */

/** A rollback whose artifacts other freight would bring back. */
export interface Reintroduction extends StageRollback {
  /** Display names, such as `orders 1.2.0`. */
  artifacts: string[];
}

interface KeyedArtifact {
  artifact: Artifact;
  keys: string[];
}

interface Removal {
  origin: string;
  rollback: StageRollback;
  removed: KeyedArtifact[];
}

const cache = new WeakMap<SnapshotIndex, Removal[]>();

/**
 * Returns the rollbacks from other freight, at most one per stage, whose
 * artifacts the freight would all bring to the target.
 */
export function reintroductions(
  index: SnapshotIndex,
  target: Stage,
  freight: Freight,
): Reintroduction[] {
  if (!cache.has(index)) {
    cache.set(index, findRemovals(index));
  }
  const removals = cache.get(index)!;
  const stored = removals.length > 0 ? loaded(index, [freight.id]) : [];
  if (stored.some(it => index.rollbacks(it).length > 0)) {
    return [];
  }
  const byStage = new Map<string, Reintroduction>();
  for (const { origin, rollback, removed } of removals) {
    if (
      origin === freight.origin &&
      missingFrom([freight], removed).length === 0 &&
      missingFrom(intendedFreight(index, target, origin), removed).length > 0
    ) {
      const artifacts = removed.map(
        ({ artifact }) => `${artifact.name} ${artifactVersion(artifact)}`,
      );
      byStage.set(rollback.stage, { ...rollback, artifacts });
    }
  }
  return [...byStage.values()];
}

/**
 * Lists the artifacts that rollbacks have removed. A rollback is ignored once its stage has a
 * version that is newer than the rolled-back one.
 */
function findRemovals(index: SnapshotIndex): Removal[] {
  const { freight, current } = index.snapshot;
  // The current freight can have a pending rollback, and no mark yet.
  const ids = [...rolledBackIds(freight), ...current.map(it => it.freight)];
  return loaded(index, ids).flatMap(from =>
    index.rollbacks(from).flatMap(rollback => {
      const { origin } = from;
      const stage = index.stage(rollback.stage);
      const promoted = stage && index.currentFreight(stage.name, origin);
      if (!promoted || compareFreight(promoted, from) < 0) {
        return [];
      }
      const missing = missingFrom(
        intendedFreight(index, stage, origin),
        keyedArtifacts(from),
      );
      // If the rollback removed images, compare only those: combining the same image with a new
      // commit or chart does not fix it.
      const images = missing.filter(it => it.artifact.kind === 'image');
      const removed = images.length > 0 ? images : missing;
      return removed.length > 0 ? { origin, rollback, removed } : [];
    }),
  );
}

/**
 * Returns the stage's current freight or, if that is being rolled back or was
 * rolled back by hand, the freight that replaces it, as far as it is known.
 */
function intendedFreight(index: SnapshotIndex, stage: Stage, origin: string) {
  const { snapshot } = index;
  const current = index.currentFreight(stage.name, origin);
  if (
    !current ||
    !index.rollbacks(current).some(it => it.stage === stage.name)
  ) {
    return current ? [current] : [];
  }
  const ids = [
    ...index
      .promotions(stage.name)
      .filter(promotion => rolledBackBy(promotion).includes(current.id)),
    ...desiredStatesOf(snapshot, stage.name),
    readGiven(snapshot, stage),
  ].flatMap(it => it?.freight ?? []);
  return loaded(index, ids).filter(
    it => it.origin === origin && it !== current,
  );
}

function loaded({ snapshot }: SnapshotIndex, ids: string[]) {
  const byId = freightById(snapshot.freight);
  return [...new Set(ids)].flatMap(id => byId.get(id) ?? []);
}

function keyedArtifacts(freight: Freight): KeyedArtifact[] {
  const keys = artifactKeys(freight);
  return freight.artifacts.map((artifact, n) => ({ artifact, keys: keys[n] }));
}

function missingFrom(freight: Freight[], artifacts: KeyedArtifact[]) {
  const present = freight.flatMap(keyedArtifacts);
  return artifacts.filter(
    ({ artifact, keys }) =>
      !present.some(other =>
        // A tag that was pushed again can be the fix, so digests decide.
        isPinned(artifact) && isPinned(other.artifact)
          ? selectsVersion(compareReference(artifact, other.artifact))
          : keys.some(key => other.keys.includes(key)),
      ),
  );
}

function isPinned(artifact: Artifact): artifact is ImageArtifact {
  return artifact.kind === 'image' && artifact.digest !== undefined;
}
