import {
  Artifact,
  ArtifactChanges,
  artifactRevisions,
  artifactVersion,
  CommitArtifact,
  Freight,
  repositoryLinks,
} from '@promotions/backstage-plugin-promotions-common';
import { changeRequestsOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { Comparison } from './Comparer';

/** Two versions of one artifact, of which the stage may have none. */
export interface ChangedArtifact {
  before?: Artifact;
  after: Artifact;
}

/** Artifacts of freight, with what a stage has of them. */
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

/** Where an artifact comes from. */
export function repositoryOf(artifact: Artifact): string {
  return 'repository' in artifact ? artifact.repository : artifact.name;
}

/** What is known without asking anybody. */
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

/** Whether the stage has it already. */
export function isSame({ before, after }: ChangedArtifact): boolean {
  return (
    before !== undefined &&
    repositoryOf(before) === repositoryOf(after) &&
    artifactRevisions(before).join() === artifactRevisions(after).join()
  );
}

/** The two commits to compare, or a sentence that says why there are none. */
export function commitsOf(
  { before, after }: ChangedArtifact,
  freight: Freight,
): { from: CommitArtifact; to: CommitArtifact } | { message?: string } {
  if (after.kind !== 'commit') {
    // Where there is one, it is what was built.
    return freight.artifacts.some(({ kind }) => kind === 'commit')
      ? {}
      : {
          message:
            'The commits are not known, because this version names no commit. Add the commit to its artifacts.',
        };
  }
  if (before?.kind !== 'commit') {
    return { message: 'The stage has no earlier version to compare with.' };
  }
  return before.repository === after.repository
    ? { from: before, to: after }
    : {
        message:
          'The version in the stage comes from another repository, so the commits cannot be compared.',
      };
}

/** The same with the commits, or with why they are not known. */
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
  const { direction, commits, more, lost } = comparison;
  const requests = changeRequestsOf(commits, forge);
  return {
    ...changes,
    ...(links && {
      // Forges show what the second one has.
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
    ...(lost > 0 && { message: lostSentence(lost) }),
  };
}

function lostSentence(lost: number): string {
  return lost === 1
    ? 'The stage also has 1 commit that this version lacks. It is taken back.'
    : `The stage also has ${lost} commits that this version lacks. They are taken back.`;
}
