import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { join } from 'node:path';
import { Access } from './environment';
import { GitError } from './Git';
import { CLONED, nameBranch, writeRef } from './refs';
import { defaultBranch, fetchDefaultBranch, fetchRefs } from './remote';
import { WorkRepository } from './WorkRepository';

/** @internal */
export interface WantedClone {
  /** Defaults to the repository's default branch. */
  branch?: string;
  depth?: number;
  /** The previously cloned commit, when the clone is being recreated. */
  before?: string;
  /** Set if the clone was seeded from a cached copy of the branch. */
  copy?: object;
  signal: AbortSignal;
}

/** @internal */
export interface Fetched {
  branch: string;
  /** The commit to check out. */
  commit: string;
  isAsBefore: boolean;
  /** The fetch has already checked out the files. */
  isCheckedOut?: boolean;
  /** Head of the branch, if exactly its full history was fetched. */
  tip?: string;
}

/**
 * Fetches the previously cloned commit, so that later steps produce the same
 * result. Fetches the branch head if there is no such commit or it is gone.
 *
 * @internal
 */
export async function fetchClone(
  repository: WorkRepository,
  access: Access,
  wanted: WantedClone,
): Promise<Fetched> {
  const { depth, before, copy, signal } = wanted;
  const call = { cwd: repository.directory, signal };
  const asBefore = async (commit: string) => {
    const specs = [`+${commit}:${CLONED}`];
    const options = optionsOf(wanted);
    return (
      (await unlessRefused(fetchRefs(access, { specs, options }, call))) && {
        branch: wanted.branch ?? (await defaultBranch(access, call)),
        commit,
        isAsBefore: true,
      }
    );
  };
  // A shallow history cannot show whether the branch contains the commit.
  const early = depth && before && (await asBefore(before));
  if (early) {
    return early;
  }
  const head = await fetchHead(repository, access, wanted);
  if (!head && copy) {
    // The cached copy may only be used by a caller that can fetch the branch.
    throw new Error(
      `${repositoryName(access.url)} no longer has branch "${wanted.branch}".`,
    );
  }
  if (before && !depth) {
    const { commit: tip } = head ?? {};
    if (
      head &&
      (await unlessRefused(repository.contains(head.commit, before)))
    ) {
      return { ...head, commit: before, isAsBefore: true, tip };
    }
    const late = await asBefore(before);
    if (late) {
      return late;
    }
  }
  if (!head) {
    throw new TerminalError(
      `${repositoryName(access.url)} has no branch "${
        wanted.branch
      }". Create it or use another branch.`,
    );
  }
  return { ...head, isAsBefore: false, tip: depth ? undefined : head.commit };
}

/** @returns undefined if the branch does not exist */
async function fetchHead(
  repository: WorkRepository,
  access: Access,
  wanted: WantedClone,
): Promise<Pick<Fetched, 'branch' | 'commit' | 'isCheckedOut'> | undefined> {
  const call = { cwd: repository.directory, signal: wanted.signal };
  const options = optionsOf(wanted);
  // When recreating a clone, another commit may have to be checked out.
  const isCheckedOut = wanted.before === undefined;
  let { branch } = wanted;
  if (branch === undefined) {
    const note = join(repository.gitDirectory, 'promotions-said');
    const refs = { local: CLONED, options, checkOut: isCheckedOut, note };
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

function optionsOf({ depth }: WantedClone): string[] {
  return depth ? [`--depth=${depth}`] : [];
}

/** Returns undefined if git fails. */
async function unlessRefused<T>(answer: Promise<T>): Promise<T | undefined> {
  return answer.catch(error => {
    if (error instanceof GitError) {
      return undefined;
    }
    throw error;
  });
}

/**
 * Checks out the fetched commit.
 *
 * @internal
 */
export async function checkOut(
  repository: WorkRepository,
  { branch, commit, isAsBefore, isCheckedOut }: Fetched,
): Promise<void> {
  const { gitDirectory } = repository;
  if (isCheckedOut) {
    await nameBranch(gitDirectory, branch, commit);
  } else {
    await repository.git([
      ...['checkout', '--quiet', '--force', '--no-track'],
      ...['-B', branch, commit, '--'],
    ]);
  }
  await writeRef(gitDirectory, `refs/remotes/origin/${branch}`, commit);
  await repository.checkedOut({
    base: commit,
    branch,
    rebuilt: repository.rebuilt && !isAsBefore,
  });
}
