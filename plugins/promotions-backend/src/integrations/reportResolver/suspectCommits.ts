import {
  desiredStatesOf,
  outsideLikeness,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/engine';
import { posix } from 'node:path';
import { StageReader } from '../../execution/desiredState/StageReader';

export type DeployedChange = NonNullable<ConditionReport['lastChange']>;

/** A commit this close before a release has had no time to show a failure. */
const MAX_LEAD_MS = 5 * 60_000;
const MAX_COMMITS = 10;

/** The history between two deployments of a stage. */
export interface DeployedHistory {
  git: HistoryReader;
  /** The commit that was deployed before. */
  after: string;
  head: string;
  /** The directories of the stage's files. */
  paths: string[];
  isPromoted(commit: string): boolean;
}

export type CommitSearch = (history: DeployedHistory) => Promise<string[]>;

/** Returns `unreadable` if the change is not in a repository that the stage writes to. */
export async function searchCommits(
  search: CommitSearch,
  reader: Pick<StageReader, 'files' | 'query'>,
  snapshot: PipelineSnapshot,
  { stage, target }: { stage: string; target?: string },
  { from, to }: DeployedChange,
): Promise<string[] | 'unreadable'> {
  const { files } = reader;
  const state = desiredStatesOf(snapshot, stage).find(
    it =>
      it.fields.length > 0 && (it.target ?? target) === (target ?? it.target),
  );
  if (!files || !state) {
    return 'unreadable';
  }
  const isPromoted = (commit: string) =>
    (snapshot.left ?? []).some(it => outsideLikeness(it.revision, commit) > 0);
  const paths = state.fields.flatMap(({ path }) => listDirectories(path));
  return reader.query(snapshot, state, async query => {
    const { heads } = await files.branches({ ...query, fresh: false });
    const head = heads.get(state.branch);
    return head === undefined
      ? 'unreadable'
      : files.open({ ...query, branch: state.branch, head }, async git => {
          const [after, last] = [await pick(git, from), await pick(git, to)];
          return after && last
            ? search({ git, after, head: last, paths, isPromoted })
            : 'unreadable';
        });
  });
}

/** Returns a file's directory, and where Kustomize layouts keep its base. */
function listDirectories(file: string): string[] {
  const own = posix.dirname(file);
  return [
    own,
    posix.join(own, '../base'),
    posix.join(own, '../../base'),
  ].filter(it => !it.startsWith('..'));
}

/**
 * Finds the commits that may have changed a stage since its release. On a shared
 * branch, the deployed commit is usually another service's.
 */
export async function findLaterCommits({
  git,
  after,
  head,
  paths,
  isPromoted,
}: DeployedHistory): Promise<string[]> {
  const list = async (within?: string[]) =>
    (await git.log({ after, to: head, paths: within, limit: MAX_COMMITS }))
      .map(({ commit }) => commit)
      .filter(it => !isPromoted(it));
  const own = await list(paths);
  if (own.length > 0) {
    return own;
  }
  // The manifests can include files from anywhere.
  const all = await list();
  return all.length === 1 ? all : [];
}

/**
 * Finds the commits that no promotion made, and that changed a stage's files
 * together with a release, or just before it.
 */
export async function findEarlierCommits({
  git,
  after,
  head,
  paths,
  isPromoted,
}: DeployedHistory): Promise<string[]> {
  const log = await git.log({ to: head, paths, limit: MAX_COMMITS });
  const promoted = log.filter(({ commit }) => isPromoted(commit));
  const [previous, release] = [promoted.at(-2), promoted.at(-1)];
  const together = await git.log({
    after,
    to: head,
    paths,
    limit: MAX_COMMITS,
  });
  const before =
    previous && release
      ? log
          .slice(log.indexOf(previous), log.indexOf(release))
          .filter(
            ({ committedAt }) =>
              Date.parse(release.committedAt) - Date.parse(committedAt) <=
              MAX_LEAD_MS,
          )
      : [];
  const commits = [...before, ...together].map(({ commit }) => commit);
  return release ? [...new Set(commits)].filter(it => !isPromoted(it)) : [];
}

/** An Application can also deploy charts, and commits of other repositories. */
async function pick(git: HistoryReader, sources: DeployedChange['to']) {
  for (const { revision } of sources) {
    if (/^[0-9a-f]{40,64}$/.test(revision) && (await git.has(revision))) {
      return revision;
    }
  }
  return undefined;
}
