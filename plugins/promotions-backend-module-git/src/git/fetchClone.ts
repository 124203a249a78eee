import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { join } from 'node:path';
import { Access } from './environment';
import { GitError } from './Git';
import { describeMissingBranch } from './missingBranch';
import { CLONED, nameBranch, writeRef } from './refs';
import { defaultBranch, fetchDefaultBranch, fetchRefs } from './remote';
import { WorkRepository } from './WorkRepository';

export interface CloneOptions {
  /** Defaults to the repository's default branch. */
  branch?: string;
  /** The key of the document that selects the branch, for messages. */
  branchKey?: string;
  depth?: number;
  /** The previously cloned commit, when the clone is being recreated. */
  before?: string;
  /** Set if the clone was seeded from a cached copy of the branch. */
  copy?: object;
  /** Returns the first commit of the branch, if the remote lacks it. */
  createBranch?(branch: string): Promise<string>;
  /** Leaves the checkout to `checkOut`. */
  fetchOnly?: boolean;
  signal: AbortSignal;
}

export interface FetchResult {
  /** Empty for a checkout of a commit or tag. */
  branch: string;
  /** The remote does not have the branch yet. */
  created?: boolean;
  /** The commit to check out. */
  commit: string;
  isPreviousCommit: boolean;
  /** The fetch has already checked out the files. */
  isCheckedOut?: boolean;
  /** Head of the branch, if exactly its full history was fetched. */
  tip?: string;
}

/**
 * Fetches the previously cloned commit, so that later steps produce the same
 * result. Fetches the branch head if there is no such commit or it is gone.
 */
export async function fetchClone(
  repository: WorkRepository,
  access: Access,
  request: CloneOptions,
): Promise<FetchResult> {
  const { depth, before, copy, signal } = request;
  const call = { cwd: repository.directory, signal };
  const fetchPrevious = async (commit: string) => {
    const specs = [`+${commit}:${CLONED}`];
    const options = optionsOf(request);
    return (
      (await ignoreGitError(fetchRefs(access, { specs, options }, call))) && {
        branch: request.branch ?? (await defaultBranch(access, call)),
        commit,
        isPreviousCommit: true,
      }
    );
  };
  // A shallow history cannot show whether the branch contains the commit.
  const early = depth && before && (await fetchPrevious(before));
  if (early) {
    return early;
  }
  const head = await fetchHead(repository, access, request);
  if (!head && copy) {
    // The cached copy may only be used by a caller that can fetch the branch.
    throw new Error(
      `${repositoryName(access.url)} no longer has branch "${request.branch}".`,
    );
  }
  if (!head && request.branch && request.createBranch) {
    const { branch } = request;
    const commit = await request.createBranch(branch);
    const isPreviousCommit = commit === before;
    return { branch, commit, isPreviousCommit, created: true };
  }
  if (before && !depth) {
    const { commit: tip } = head ?? {};
    if (
      head &&
      (await ignoreGitError(repository.contains(head.commit, before)))
    ) {
      return { ...head, commit: before, isPreviousCommit: true, tip };
    }
    const late = await fetchPrevious(before);
    if (late) {
      return late;
    }
  }
  if (!head) {
    throw new TerminalError(
      await describeMissingBranch(
        access,
        { branch: request.branch, key: request.branchKey },
        signal,
      ),
    );
  }
  return {
    ...head,
    isPreviousCommit: false,
    tip: depth ? undefined : head.commit,
  };
}

/** @returns undefined if the branch does not exist */
async function fetchHead(
  repository: WorkRepository,
  access: Access,
  request: CloneOptions,
): Promise<
  Pick<FetchResult, 'branch' | 'commit' | 'isCheckedOut'> | undefined
> {
  const call = { cwd: repository.directory, signal: request.signal };
  const options = optionsOf(request);
  // When recreating a clone, another commit may have to be checked out.
  const isCheckedOut = request.before === undefined && !request.fetchOnly;
  let { branch } = request;
  if (branch === undefined) {
    const traceFile = join(repository.gitDirectory, 'promotions-said');
    const refs = {
      local: CLONED,
      options,
      checkOut: isCheckedOut,
      traceFile,
    };
    branch = await fetchDefaultBranch(access, refs, call);
  } else {
    // Do not force: git must reject a head that does not descend from the copy.
    const specs = [`refs/heads/${branch}:${CLONED}`];
    const refs = { specs, options, checkOut: isCheckedOut };
    if (!(await fetchRefs(access, refs, call))) {
      return undefined;
    }
  }
  return { branch, commit: await repository.resolve(CLONED), isCheckedOut };
}

function optionsOf({ depth }: CloneOptions): string[] {
  return depth ? [`--depth=${depth}`] : [];
}

/** Returns undefined if git fails. */
async function ignoreGitError<T>(
  operation: Promise<T>,
): Promise<T | undefined> {
  return operation.catch(error => {
    if (error instanceof GitError) {
      return undefined;
    }
    throw error;
  });
}

export async function checkOut(
  repository: WorkRepository,
  { branch, commit, isPreviousCommit, isCheckedOut, created }: FetchResult,
  signal: AbortSignal,
): Promise<void> {
  const { gitDirectory } = repository;
  if (isCheckedOut) {
    await nameBranch(gitDirectory, branch, commit);
  } else {
    const head = branch ? ['--no-track', '-B', branch] : ['--detach'];
    await repository.git(
      ['checkout', '--quiet', '--force', ...head, commit, '--'],
      { signal },
    );
  }
  if (branch) {
    await writeRef(gitDirectory, `refs/remotes/origin/${branch}`, commit);
  }
  await repository.checkedOut({
    base: commit,
    branch,
    created,
    rebuilt: repository.rebuilt && !isPreviousCommit,
  });
}
