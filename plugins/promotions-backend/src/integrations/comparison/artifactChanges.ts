import {
  Artifact,
  ArtifactChanges,
  artifactRevisions,
  artifactVersion,
  CommitArtifact,
  Freight,
  Origin,
  repositoryLinks,
} from '@promotions/backstage-plugin-promotions-common';
import {
  changeRequestsOf,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Comparison } from './Comparer';

/** Two versions of one artifact. `before` is unset if the stage has none. */
export interface ChangedArtifact {
  before?: Artifact;
  after: Artifact;
}

/** Pairs each artifact of `after` with its counterpart in `before`. */
export function changedArtifacts(
  before: Freight | undefined,
  after: Freight,
): ChangedArtifact[] {
  return after.artifacts.map(artifact => ({
    before: before?.artifacts.find(
      ({ kind, name }) => kind === artifact.kind && name === artifact.name,
    ),
    after: artifact,
  }));
}

export function repositoryOf(artifact: Artifact): string {
  return 'repository' in artifact ? artifact.repository : artifact.name;
}

/** Returns the details that need no access to the repository. */
export function versionsOf(
  { before, after }: ChangedArtifact,
  forge: string | undefined,
): ArtifactChanges {
  const url =
    after.kind === 'generic'
      ? after.url
      : repositoryLinks(forge, after.repository)?.url;
  return {
    artifact: after.name,
    repository: repositoryOf(after),
    ...(url && { url }),
    ...(before && { from: versionOf(before) }),
    to: versionOf(after),
    direction: 'unknown',
    commits: [],
    more: 0,
  };
}

function versionOf(artifact: Artifact): string {
  return artifact.kind === 'commit'
    ? artifact.commit
    : artifactVersion(artifact);
}

/** Whether the stage already has this version of the artifact. */
export function isSame({ before, after }: ChangedArtifact): boolean {
  return (
    before !== undefined &&
    repositoryOf(before) === repositoryOf(after) &&
    artifactRevisions(before).join() === artifactRevisions(after).join()
  );
}

/** Returns the two commits to compare, or the reason why there are none. */
export function commitsOf(
  { before, after }: ChangedArtifact,
  freight: Freight,
): { from: CommitArtifact; to: CommitArtifact } | { message?: string } {
  if (after.kind !== 'commit') {
    // If the freight has a commit, this artifact was built from it.
    return freight.artifacts.some(({ kind }) => kind === 'commit')
      ? {}
      : {
          message:
            'Commits are unavailable: this version has no commit. Add the commit to its artifacts.',
        };
  }
  if (before?.kind !== 'commit') {
    return { message: 'No previous version to compare with.' };
  }
  return before.repository === after.repository
    ? { from: before, to: after }
    : {
        message:
          'Cannot compare: the previous version comes from another repository.',
      };
}

/** Adds the commits to `changes`, or the reason why they are unavailable. */
export function withCommits(
  changes: ArtifactChanges,
  { from, to }: { from: CommitArtifact; to: CommitArtifact },
  comparison: Comparison,
  forge: string | undefined,
): ArtifactChanges {
  const links = repositoryLinks(forge, to.repository);
  const compareUrl = links?.compare(from.commit, to.commit);
  if ('message' in comparison) {
    const { message } = comparison;
    return { ...changes, ...(compareUrl && { compareUrl }), message };
  }
  const { direction, commits, more, lost, otherCommits } = comparison;
  const requests = changeRequestsOf(commits, forge);
  return {
    ...changes,
    ...(links && {
      // A forge's compare page lists the commits that only the second revision
      // has, so swap the revisions when going back.
      compareUrl:
        direction === 'back'
          ? links.compare(to.commit, from.commit)
          : compareUrl,
    }),
    direction,
    commits: commits.map(({ commit, subject, author, at }) => {
      const number = requests.get(commit);
      return {
        commit,
        subject,
        author,
        at,
        ...(links && { url: links.commit(commit) }),
        ...(number && {
          changeRequest: {
            number,
            ...(links && { url: links.changeRequest(number) }),
          },
        }),
      };
    }),
    more,
    ...(otherCommits && { otherCommits }),
    ...(lost > 0 && { message: revertedMessage(lost) }),
  };
}

/** Whether the commits were read from the repository. */
export function hasCommitList({
  commits,
  otherCommits,
}: ArtifactChanges): boolean {
  return commits.length > 0 || otherCommits !== undefined;
}

/** Returns the `paths` of the git subscription that watches the artifact. */
export function watchedPaths(
  origin: Origin | undefined,
  { repository, name }: CommitArtifact,
): string[] | undefined {
  const configs = (origin?.subscriptions ?? [])
    .filter(({ uses }) => uses === 'git')
    .map(
      ({ config }) =>
        config as { url: string; name?: string; paths?: string[] },
    )
    .filter(({ url }) => repositoryKey(url) === repositoryKey(repository));
  const config =
    configs.find(each => each.name === name) ??
    configs.find(each => each.name === undefined) ??
    configs[0];
  return config?.paths;
}

function revertedMessage(lost: number): string {
  return lost === 1
    ? 'Also reverts 1 commit of the previous version.'
    : `Also reverts ${lost} commits of the previous version.`;
}
