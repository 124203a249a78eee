import {
  ChangeQuery,
  CLOCK_SKEW_MS,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  HistoryReader,
  LoggedCommit,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { readKustomizations } from './manifests';

const MAX_COMMITS = 10;

/** The branch that a stage writes to. */
interface Branch {
  head: string;
  /** The directories of the stage's version fields. */
  directories: string[];
  isRelease(commit: string): boolean;
}

/**
 * Lists the commits of a change that touch what the target deploys, oldest
 * first. Returns undefined if the branch does not have its revisions.
 */
export async function listCommits(
  git: HistoryReader,
  request: ChangeQuery,
  { head, directories, isRelease }: Branch,
): Promise<{ commits: LoggedCommit[]; isComplete: boolean } | undefined> {
  const after = await findOnBranch(git, head, request.from);
  const named = await findOnBranch(git, head, request.to);
  const isElsewhere = request.to.length > 0 && !named;
  if (isElsewhere || !(after || request.after || request.isPending)) {
    return undefined;
  }
  const to = named ?? head;
  const deployed = [...directories, ...(request.paths ?? [])];
  const { paths } = await readKustomizations(git, to, deployed);
  const log = await git.log({ after, to, paths, limit: MAX_COMMITS });
  if (request.isPending) {
    const start = log.findLastIndex(it => isRelease(it.commit)) + 1;
    return { commits: log.slice(start), isComplete: false };
  }
  // If the tool names no revision, the times of the changes bound the range.
  const isWithin = ({ committedAt }: LoggedCommit) =>
    (after || committedAt > request.after!) &&
    (named ||
      Date.parse(committedAt) <= Date.parse(request.at ?? '') + CLOCK_SKEW_MS);
  return {
    commits: log.filter(isWithin),
    isComplete: after !== undefined && log.length < MAX_COMMITS,
  };
}

/** An Application can also deploy charts, and commits of other repositories or branches. */
async function findOnBranch(git: HistoryReader, head: string, all: string[]) {
  for (const revision of all.filter(it => /^[0-9a-f]{40,64}$/.test(it))) {
    if (await git.has(revision)) {
      await git.deepen(head, revision);
      if (await git.contains(head, revision)) {
        return revision;
      }
    }
  }
  return undefined;
}
