import {
  compareInstants,
  PipelineSnapshot,
  snapshotIndex,
  withMark,
  mainOrigins,
  versionIn,
  versionScorer,
  desiredStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Freight,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';

export type ExternalRelease = NonNullable<CurrentFreight['external']>;

/**
 * Returns the commit that set the freight in a stage, among those that have not
 * been deployed yet.
 *
 * @param since - when the freight arrived. A later commit cannot have brought it.
 */
export function findReleaseCommit(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
  since: string,
): ExternalRelease['commit'] {
  return desiredStatesOf(snapshot, stage.name)
    .flatMap(({ repository, branch, undeployed = [] }) => {
      // A commit can have been read before the origin found its version.
      const having = undeployed.map(
        ({ freight: ids, value }) =>
          ids.includes(freight.id) || (value && versionScorer(value)(freight)),
      );
      return (
        undeployed
          // A commit for another origin has the freight too, but did not set it.
          .filter((_, n) => having[n] && !having[n - 1])
          .filter(it => compareInstants(it.committedAt, since) <= 0)
          .map(({ commit, author, changeRequest }) => ({
            repository,
            branch,
            commit,
            author,
            ...(changeRequest && { changeRequest }),
          }))
      );
    })
    .at(-1);
}

/** Adds their commits to the releases that arrived before git was read. */
export function withLateCommits<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
): S {
  return snapshot.current.reduce((next, entry) => {
    const { external, since } = entry;
    const freight =
      entry.stage === stage.name &&
      external &&
      !external.commit &&
      snapshotIndex(next).freight(entry.freight);
    const commit = freight && findReleaseCommit(next, stage, freight, since);
    if (!commit) {
      return next;
    }
    const completed = { ...entry, external: { ...external, commit } };
    const current = next.current.map(it => (it === entry ? completed : it));
    return withReleaseRecords({ ...next, current }, stage, completed);
  }, snapshot);
}

/**
 * Marks the version that a release has rolled back, and forgets its commit, so
 * that a later return without a commit does not name it.
 *
 * @param target - the target that reported the release, if it has no commit
 */
export function withReleaseRecords<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  { freight, since, external = {} }: CurrentFreight,
  target = '',
): S {
  const { rolledBack, commit } = external;
  const version = versionIn(snapshot, freight);
  const marked = withMark(
    snapshot,
    rolledBack ? [rolledBack] : [],
    stage.name,
    {
      kind: commit ? 'git' : 'cluster',
      at: since,
      by: commit?.author ?? `target:${target}`,
      promotionId: '',
      reason: commit
        ? `Commit ${commit.commit.slice(0, 8)} changed it to ${version}.`
        : `Target ${target} was changed to ${version}.`,
    },
  );
  // The commit may also announce the release of another origin.
  return commit && mainOrigins(stage.freight).length === 1
    ? withoutCommitsUntil(marked, stage, commit.commit)
    : marked;
}

function withoutCommitsUntil<S extends PipelineSnapshot>(
  snapshot: S,
  { name }: Stage,
  commit: string,
): S {
  const desiredStates = snapshot.desiredStates.map(state => {
    const { stage, undeployed = [] } = state;
    const index = undeployed.findIndex(it => it.commit === commit);
    const rest = undeployed.slice(index + 1);
    return stage === name && index >= 0
      ? { ...state, undeployed: rest.length > 0 ? rest : undefined }
      : state;
  });
  return { ...snapshot, desiredStates };
}
