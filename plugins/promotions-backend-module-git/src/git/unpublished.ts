import {
  StepOwner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { Access } from './environment';
import { Committer } from './identity';
import { rebase } from './rebase';
import { fetchRefs } from './remote';
import { findStepCommits, listStepCommits } from './trailers';
import { WorkRepository } from './WorkRepository';

/** Ref of the last fetched head of the remote branch. */
const REMOTE_REF = 'refs/promotions/remote';

/** The commits of a clone that are missing from a remote branch. */
export interface Unpublished {
  /** Head of the remote branch; absent if the branch does not exist. */
  remote?: string;
  head: string;
  /** Local commits with no equivalent on the branch, oldest first. */
  commits: string[];
  /** Whether they can be pushed as a fast-forward. */
  fastForward: boolean;
  /** The newest commit of this promotion or task on the branch. */
  published?: string;
  /** All such commits, by the idempotency key of their step. */
  publishedBySteps?: Map<string, string>;
}

interface Target {
  branch: string;
  owner: StepOwner;
  committer: Committer;
  signal: AbortSignal;
}

/**
 * Fetches a remote branch and finds the commits that it lacks. A commit counts
 * as published if the branch contains it, or a commit with its changes that
 * the same step created before a rebase or a crash.
 */
export async function findUnpublished(
  repository: WorkRepository,
  access: Access,
  target: Target,
): Promise<Unpublished> {
  const head = await repository.head();
  const remote = await fetchBranch(repository, access, target);
  if (!remote) {
    const commits = await newCommits(repository, head, [repository.base]);
    return { head, commits, fastForward: true };
  }
  const claimed = await listStepCommits(
    repository.directory,
    target.owner,
    // The original base is unknown once the clone has been recreated.
    repository.rebuilt ? [remote] : [remote, `^${repository.base}`],
    target.signal,
  );
  const own = await newCommits(repository, head, [repository.base, remote]);
  const stepsOf = await findStepCommits(
    repository.directory,
    target.owner,
    [head, `^${repository.base}`, `^${remote}`],
    target.signal,
  );
  const published = new Map<string, string>();
  for (const [step, commit] of claimed) {
    // Anyone who can push can copy the trailers, so the contents decide.
    const local = stepsOf.get(step);
    const isGenuine = local
      ? await hasChangesOf(repository, commit, local, target)
      : await isBuiltOn(repository, head, commit);
    if (isGenuine) {
      published.set(step, commit);
    }
  }
  const done = new Set(
    [...stepsOf].filter(([key]) => published.has(key)).map(([, hash]) => hash),
  );
  const commits = own.filter(hash => !done.has(hash));
  return {
    remote,
    head,
    commits,
    fastForward:
      commits.length === own.length &&
      (await repository.contains(head, remote)),
    published: [...published.values()].pop(),
    publishedBySteps: published,
  };
}

/** Whether applying the local commit to `commit` would change nothing. */
async function hasChangesOf(
  repository: WorkRepository,
  commit: string,
  local: string,
  target: Target,
): Promise<boolean> {
  const options = { ...target, date: target.owner.createdAt };
  try {
    return (await rebase(repository, commit, [local], options)) === commit;
  } catch (error) {
    // The commits conflict.
    if (error instanceof TerminalError) {
      return false;
    }
    throw error;
  }
}

/** Whether the head descends from the commit, or has the same files. */
async function isBuiltOn(
  repository: WorkRepository,
  head: string,
  commit: string,
): Promise<boolean> {
  const treeOf = (hash: string) => repository.resolve(`${hash}^{tree}`);
  return (
    (await repository.contains(head, commit)) ||
    (await treeOf(head)) === (await treeOf(commit))
  );
}

/**
 * Fetches the head of a remote branch. Returns undefined if it does not exist.
 */
export async function fetchBranch(
  repository: WorkRepository,
  access: Access,
  { branch, signal }: { branch: string; signal?: AbortSignal },
): Promise<string | undefined> {
  const found = await fetchRefs(
    access,
    {
      specs: [`+refs/heads/${branch}:${REMOTE_REF}`],
      // A recreated clone needs the full history for the search.
      options:
        repository.rebuilt && repository.isShallow ? ['--unshallow'] : [],
    },
    { cwd: repository.directory, signal },
  );
  return found ? repository.resolve(REMOTE_REF) : undefined;
}

async function newCommits(
  repository: WorkRepository,
  head: string,
  without: string[],
): Promise<string[]> {
  const hashes = await repository.output([
    'rev-list',
    '--reverse',
    '--topo-order',
    head,
    ...without.map(hash => `^${hash}`),
    '--',
  ]);
  return hashes.split('\n').filter(Boolean);
}
