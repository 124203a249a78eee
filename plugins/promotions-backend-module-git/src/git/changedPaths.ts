import {
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  Cache,
  PushContext,
  ResultCache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { commitReader } from './commitReader';
import { Access } from './environment';
import { git, GitCall, gitOutput } from './Git';
import { fetchRefs, isHashMismatchError } from './remote';
import { inScratchRepository, ScratchCall } from './scratchRepository';
import { readTrailers } from './trailers';
import { WorkRepository } from './WorkRepository';

const TARGET = 'refs/promotions/target';
const HEAD = 'refs/promotions/head';
/** A repository's `.gitmodules` could otherwise hide a changed submodule. */
const NAMES = ['--name-only', '--no-renames', '--ignore-submodules=none', '-z'];

/** Cache of the files changed by recently checked pull requests. */
const mergePathsCache = new Cache<string[]>();
/** Trailers by head, because a forge may refuse a merge at many polls. */
const mergeTrailers = new ResultCache<string>();
/** Heads whose versions a step has checked, since it polls repeatedly. */
const checkedHeads = new Cache<true>();

/** Whether a change of the branch must be checked file by file, which costs a git process or a fetch. */
function dependsOnPaths(
  access: Access,
  branch: string,
): access is Access & Required<Pick<Access, 'refusal'>> {
  return Boolean(access.refusal?.({ branch }) ?? access.ownsFilesOn?.(branch));
}

/**
 * Checks a push of a branch or a tag.
 *
 * @param push - `remote` is the branch's current commit; absent for a new ref.
 * `withHistory` also checks the commits that were cloned
 * @throws TerminalError if the push changes a path that the step may not change
 */
export async function assertMayPush(
  access: Access,
  repository: WorkRepository,
  push: { ref: string; remote?: string; tip: string; withHistory?: boolean },
): Promise<void> {
  const { ref, remote, tip, withHistory } = push;
  if (!dependsOnPaths(access, ref)) {
    return;
  }
  const { base, branch: cloned } = repository;
  const list = (...args: string[]) =>
    listPaths(args, { cwd: repository.directory });
  // Include changes that a later commit reverts: a tag could publish the
  // earlier commit.
  const committed = await list(
    'log',
    '--format=',
    ...NAMES,
    tip,
    ...(withHistory ? [] : [`^${base}`]),
    ...(remote ? [`^${remote}`] : []),
    '--',
  );
  const published = remote
    ? await list('diff', ...NAMES, remote, tip, '--')
    : [];
  const paths = [...new Set([...committed, ...published])];
  const inherited = true;
  const isUnguarded =
    !remote &&
    (repository.isDetached ||
      access.refusal({ branch: cloned, inherited }) === undefined);
  throwIfDenied(access.refusal({ branch: ref, paths }));
  if (isUnguarded && access.refusal({ branch: ref, inherited }) !== undefined) {
    // The new ref has rules that the cloned commit was never checked against, so check
    // all of its files, and not only the changed ones.
    const all = await list('ls-tree', '-r', '--name-only', '-z', tip);
    throwIfDenied(access.refusal({ branch: ref, paths: all, inherited }));
  }
}

/**
 * Checks a pull request before it is opened, because a forge may merge it
 * without a step.
 *
 * @throws TerminalError if it proposes a change that the step may not make
 */
export async function assertMayPropose(
  access: Access,
  request: { sourceBranch: string; targetBranch: string },
  signal: AbortSignal,
): Promise<void> {
  const { sourceBranch, targetBranch: branch } = request;
  if (!dependsOnPaths(access, branch)) {
    return;
  }
  const head = `refs/heads/${sourceBranch}`;
  const paths = await pathsOfMerge(
    access,
    { targetBranch: branch, head },
    signal,
  );
  throwIfDenied(access.refusal({ branch, paths }));
}

/** Returns the error message if the merge changes a path that the step may not change. */
export async function findMergeRefusal(
  access: Access,
  request: { targetBranch: string; head: string },
  signal: AbortSignal,
): Promise<string | undefined> {
  const { targetBranch: branch, head } = request;
  if (!dependsOnPaths(access, branch)) {
    return undefined;
  }
  // A pull request that waits for its checks is polled repeatedly.
  const key = `${access.url} ${branch} ${head}`;
  const paths =
    mergePathsCache.get(key) ?? (await pathsOfMerge(access, request, signal));
  mergePathsCache.set(key, paths);
  return access.refusal({ branch, paths });
}

/** @throws TerminalError if a merge would deploy a version that is not approved */
export async function assertMergesApprovedVersion(
  access: Access,
  request: { sourceBranch: string; targetBranch: string; head?: string },
  context: StepContext<unknown> & PushContext,
): Promise<void> {
  const { sourceBranch, targetBranch, head } = request;
  const key = `${context.idempotencyKey} ${targetBranch} ${head}`;
  const isCheckedByPush = context.left?.some(
    it => it.branch === sourceBranch && it.revision === (head ?? it.revision),
  );
  if (!context.stage.environment || isCheckedByPush || checkedHeads.has(key)) {
    return;
  }
  await inScratchRepository(context.signal, async call => {
    const refs = { targetBranch, head: head ?? `refs/heads/${sourceBranch}` };
    const bases = [...(await fetchMerge(access, refs, [], call)), TARGET];
    await context.beforeMerge?.({
      bases,
      head: HEAD,
      reader: commitReader(call),
    });
  });
  if (head) {
    checkedHeads.set(key, true);
  }
}

/** Fetches both sides of a merge, and returns their merge bases. */
async function fetchMerge(
  access: Access,
  { targetBranch, head }: { targetBranch: string; head: string },
  options: string[],
  call: ScratchCall,
): Promise<string[]> {
  const specs = [`+refs/heads/${targetBranch}:${TARGET}`, `+${head}:${HEAD}`];
  if (!(await fetchRefs(access, { specs, options }, call))) {
    throw new TerminalError(
      `Branch "${targetBranch}" or ${head} not found in the repository. Push it first.`,
    );
  }
  return mergeBases(TARGET, HEAD, call);
}

/** Lists the files that merging `head` would change. */
export function pathsOfMerge(
  access: Access,
  request: { targetBranch: string; head: string },
  signal: AbortSignal,
): Promise<string[]> {
  return inScratchRepository(signal, async call => {
    const bases = await fetchMerge(
      access,
      request,
      ['--filter=blob:none'],
      call,
    );
    const paths: string[][] = [];
    // Compare with every merge base. The head may revert a change that only one of them
    // has, which a diff from another base would not show.
    for (const base of bases.length > 0 ? bases : [TARGET]) {
      paths.push(await listPaths(['diff', ...NAMES, base, HEAD, '--'], call));
    }
    return [...new Set(paths.flat())];
  });
}

/** Returns the head of the target branch, if it already has each file as `head` has changed it. */
export function findCommitWithChanges(
  access: Access,
  request: { targetBranch: string; head: string },
  signal: AbortSignal,
): Promise<string | undefined> {
  return inScratchRepository(signal, async call => {
    const [base] = await fetchMerge(
      access,
      request,
      ['--filter=blob:none'],
      call,
    );
    const diff = (from: string) =>
      listPaths(['diff', ...NAMES, from, HEAD, '--'], call);
    const changed = base ? await diff(base) : [];
    const differing = await diff(TARGET);
    return changed.length > 0 && !changed.some(it => differing.includes(it))
      ? gitOutput(['rev-parse', TARGET], call)
      : undefined;
  });
}

/** Whether `head` has commits that the target branch lacks. */
export function hasCommitsToMerge(
  access: Access,
  request: { targetBranch: string; head: string },
  signal: AbortSignal,
): Promise<boolean> {
  return inScratchRepository(signal, async call => {
    const options = ['--filter=blob:none'];
    const bases = await fetchMerge(access, request, options, call);
    return !bases.includes(request.head);
  });
}

/** Reads the trailers of the promotions' commits that a merge would add. */
export function readMergeTrailers(
  access: Access,
  request: { targetBranch: string; head: string },
  signal: AbortSignal,
): Promise<string> {
  const read = async (call: ScratchCall) => {
    await fetchMerge(access, request, ['--filter=tree:0'], call);
    return readTrailers([HEAD, `^${TARGET}`], call);
  };
  const key = `${access.url} ${request.targetBranch} ${request.head}`;
  return mergeTrailers.get(key, () =>
    inScratchRepository(signal, read).catch(error => {
      // A scratch repository cannot fetch SHA-256, which must not block the merge.
      if (isHashMismatchError(error)) {
        return '';
      }
      throw error;
    }),
  );
}

/** Returns all best common ancestors of two commits. */
export async function mergeBases(
  a: string,
  b: string,
  call: Pick<GitCall, 'cwd' | 'signal'>,
): Promise<string[]> {
  const args = ['merge-base', '--all', a, b];
  const bases = await gitOutput(args, { ...call, answers: [1, 128] });
  return bases.split('\n').filter(Boolean);
}

async function listPaths(
  args: string[],
  call: Pick<GitCall, 'cwd' | 'signal'>,
): Promise<string[]> {
  const { stdout } = await git(args, call);
  return stdout.split('\0').filter(Boolean);
}

function throwIfDenied(refusal: string | undefined) {
  if (refusal !== undefined) {
    throw new TerminalError(refusal);
  }
}
