import { CurrentFreight, Freight, PipelineSnapshot, Stage } from '../../model';
import { desiredStatesOf } from '../../rules/desired';
import { snapshotIndex } from '../../rules/lookup/SnapshotIndex';
import { versionScorer } from '../../versions';

export type ExternalRelease = NonNullable<CurrentFreight['external']>;

/** Returns the last commit that set the freight in a stage, and has not been deployed yet. */
export function findReleaseCommit(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
): ExternalRelease['commit'] {
  return desiredStatesOf(snapshot, stage.name)
    .flatMap(({ repository, branch, undeployed = [] }) =>
      undeployed
        // A commit can have been read before the origin found its version.
        .filter(
          ({ freight: ids, value }) =>
            ids.includes(freight.id) ||
            (value && versionScorer(value)(freight)),
        )
        .map(({ commit, author, changeRequest }) => ({
          repository,
          branch,
          commit,
          author,
          ...(changeRequest && { changeRequest }),
        })),
    )
    .at(-1);
}

/**
 * Adds its commit to a release that arrived before git was read. A commit that
 * has been deployed is forgotten, so that a later return to its version without
 * a commit does not name it.
 */
export function withReleaseCommits<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
): S {
  if (!desiredStatesOf(snapshot, stage.name).some(it => it.undeployed)) {
    return snapshot;
  }
  const index = snapshotIndex(snapshot);
  const deployed: string[] = [];
  const current = snapshot.current.map(entry => {
    const freight = entry.stage === stage.name && index.freight(entry.freight);
    const commit = freight && findReleaseCommit(snapshot, stage, freight);
    if (!commit) {
      return entry;
    }
    deployed.push(commit.commit);
    const { external } = entry;
    return external && !external.commit
      ? { ...entry, external: { ...external, commit } }
      : entry;
  });
  if (deployed.length === 0) {
    return snapshot;
  }
  const desiredStates = snapshot.desiredStates?.map(state => {
    const { stage: name, undeployed = [] } = state;
    // With several origins, each commit also names the versions that it kept.
    const last = undeployed.findLastIndex(
      ({ commit, freight, value }) =>
        deployed.includes(commit) &&
        (freight.length === 0 || value === undefined) &&
        freight.every(id =>
          current.some(it => it.stage === name && it.freight === id),
        ),
    );
    const rest = undeployed.slice(last + 1);
    return name === stage.name && last >= 0
      ? { ...state, undeployed: rest.length > 0 ? rest : undefined }
      : state;
  });
  const isSame =
    current.every((it, n) => it === snapshot.current[n]) &&
    desiredStates?.every((it, n) => it === snapshot.desiredStates![n]);
  return isSame ? snapshot : { ...snapshot, current, desiredStates };
}
