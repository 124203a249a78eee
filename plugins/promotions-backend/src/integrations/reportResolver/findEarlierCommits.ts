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

/**
 * Finds the commits that no promotion made, and that changed a stage's files
 * together with a release, or just before it.
 */
export async function findEarlierCommits(
  reader: Pick<StageReader, 'files' | 'query'>,
  snapshot: PipelineSnapshot,
  { stage, target }: { stage: string; target?: string },
  change: DeployedChange,
): Promise<string[]> {
  const { files } = reader;
  const state = desiredStatesOf(snapshot, stage).find(
    it =>
      it.fields.length > 0 && (it.target ?? target) === (target ?? it.target),
  );
  if (!files || !state) {
    return [];
  }
  const isPromoted = (commit: string) =>
    (snapshot.left ?? []).some(it => outsideLikeness(it.revision, commit) > 0);
  const paths = state.fields.flatMap(({ path }) => listDirectories(path));
  return reader.query(snapshot, state, async query => {
    const { heads } = await files.branches({ ...query, fresh: false });
    const head = heads.get(state.branch);
    return head === undefined
      ? []
      : files.open({ ...query, branch: state.branch, head }, git =>
          search(git, change, paths, isPromoted),
        );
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

async function search(
  git: HistoryReader,
  { from, to }: DeployedChange,
  paths: string[],
  isPromoted: (commit: string) => boolean,
): Promise<string[]> {
  const [after, head] = [await pick(git, from), await pick(git, to)];
  if (!after || !head) {
    return [];
  }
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
