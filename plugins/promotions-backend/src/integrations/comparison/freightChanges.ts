import {
  ArtifactChanges,
  Freight,
  FreightChanges,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  findRolledBackBetween,
  readGiven,
  replacedVersion,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { readSnapshot } from '../../engine/changePipeline';
import { findFreight, findStage } from '../../engine/lookup';
import {
  changedArtifacts,
  ChangedArtifact,
  commitsOf,
  hasCommitList,
  isSame,
  repositoryOf,
  versionsOf,
  watchedPaths,
  withCommits,
} from './artifactChanges';
import { Comparer, CompareRequest } from './Comparer';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** Maximum number of commits returned per repository. */
export const MAX_COMMITS = 250;

export interface ChangesAccess {
  access: PipelineAccess;
  comparer: Pick<Comparer, 'compare'>;
  /**
   * Returns the type of the integration that is configured for a repository
   * URL.
   */
  forgeOf(repository: string): string | undefined;
}

/**
 * Returns the changes that promoting the freight would add to or remove from a
 * stage, compared with the version that the stage runs.
 *
 * @throws InputError if the pipeline has no such stage or freight
 */
export async function freightChanges(
  dependencies: ChangesAccess,
  pipelineId: string,
  query: { stage: string; freight: string },
): Promise<FreightChanges> {
  const snapshot = await readSnapshot(dependencies.access, pipelineId, {
    freight: [query.freight],
    partial: true,
    forDisplay: true,
  });
  const stage = findStage(snapshot, query.stage);
  const after = findFreight(snapshot, query.freight);
  const given = readGiven(snapshot, stage);
  const before = replacedVersion(given, after, snapshot.freight);
  const fromValue = given.value;
  const rolledBack = findRolledBackBetween(
    snapshotIndex(snapshot),
    stage,
    after,
  );
  const [changes, removed] = await Promise.all([
    changesBetween(dependencies, snapshot, { before, fromValue, after }),
    rolledBack &&
      changesBetween(dependencies, snapshot, {
        before,
        after: rolledBack.from,
      }),
  ]);
  return removed ? withRolledBackCommits(changes, removed) : changes;
}

/** Marks the commits that a promotion brings back after a rollback has removed them. */
function withRolledBackCommits(
  changes: FreightChanges,
  removed: FreightChanges,
): FreightChanges {
  const hashes = new Set(
    removed.repositories
      .filter(({ direction }) => direction !== 'back')
      .flatMap(({ commits }) => commits.map(({ commit }) => commit)),
  );
  return {
    ...changes,
    repositories: changes.repositories.map(artifact => ({
      ...artifact,
      commits: artifact.commits.map(it =>
        hashes.has(it.commit) ? { ...it, rolledBack: true } : it,
      ),
    })),
    ...(removed.unfinished && { unfinished: true }),
  };
}

/**
 * Returns the changes between any two freight of a pipeline, given by ID.
 *
 * @throws InputError if the pipeline has no such freight
 */
export async function changesBetweenIds(
  dependencies: ChangesAccess,
  pipelineId: string,
  { from, to }: { from: string; to: string },
): Promise<FreightChanges> {
  const snapshot = await readSnapshot(dependencies.access, pipelineId, {
    freight: [from, to],
    partial: true,
    forDisplay: true,
  });
  return changesBetween(dependencies, snapshot, {
    before: findFreight(snapshot, from),
    after: findFreight(snapshot, to),
  });
}

interface ComparedVersions extends Pick<FreightChanges, 'fromValue'> {
  before?: Freight;
  after: Freight;
  stored?: FreightChanges;
}

/**
 * Returns the changes from one freight to another.
 *
 * Reuses the commit lists of `stored`.
 */
export async function changesBetween(
  { comparer, forgeOf }: ChangesAccess,
  snapshot: CompareRequest['snapshot'],
  { before, fromValue, after, stored }: ComparedVersions,
): Promise<FreightChanges> {
  const origin = snapshot.pipeline.origins.find(
    ({ name }) => name === declaredOrigin(after),
  );
  const stillLoading = new Set<string>();
  const changesOf = async (
    changed: ChangedArtifact,
  ): Promise<ArtifactChanges> => {
    const forge = forgeOf(repositoryOf(changed.after));
    const versions = versionsOf(changed, forge);
    if (isSame(changed)) {
      return { ...versions, direction: 'forward' };
    }
    const commits = commitsOf(changed, after);
    if (!('from' in commits)) {
      return { ...versions, ...commits };
    }
    const earlier = stored?.repositories.find(
      each => each.artifact === versions.artifact && hasCommitList(each),
    );
    if (earlier) {
      return earlier;
    }
    const comparison = await comparer.compare({
      snapshot,
      repository: commits.to.repository,
      from: commits.from.commit,
      to: commits.to.commit,
      limit: MAX_COMMITS,
      paths: watchedPaths(origin, commits.to),
    });
    if ('unfinished' in comparison) {
      stillLoading.add(commits.to.repository);
    }
    return withCommits(versions, commits, comparison, forge);
  };
  const repositories = await Promise.all(
    changedArtifacts(before, after).map(changesOf),
  );
  return {
    ...(before ? { from: before.id } : fromValue && { fromValue }),
    to: after.id,
    repositories,
    ...(stillLoading.size > 0 && { unfinished: true }),
  };
}
