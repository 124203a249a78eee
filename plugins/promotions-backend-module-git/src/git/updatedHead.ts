import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { mergeBases } from './changedPaths';
import { Access } from './environment';
import { git, gitOutput } from './Git';
import { fetchRefs, ignoreUnknownCommit } from './remote';
import { inScratchRepository, ScratchCall } from './scratchRepository';

const TARGET = 'refs/promotions/target';
const REGULAR_FILE = /^100(644|755)$/;
/** `git merge-file` exits with the number of conflicts, or 255 on binary files. */
const NOT_MERGED = Array.from({ length: 255 }, (_, index) => index + 1);

/** A pull request that waits for its checks is polled repeatedly. */
const accepted = new Cache<true>();

type Request = Pick<PullRequest, 'head' | 'targetBranch' | 'mergeCommit'>;

/** The mode and blob of a file before and after a change. */
interface Change {
  oldMode: string;
  newMode: string;
  oldBlob: string;
  newBlob: string;
}

/**
 * Whether the head of a pull request is the expected commit, updated with the
 * target branch by merge or rebase, and nothing else. Compares contents,
 * because anyone who can push can imitate the message and parents of an update.
 */
export async function onlyAddsTarget(
  access: Access,
  request: Request,
  expected: string,
  signal: AbortSignal,
): Promise<boolean> {
  const { head, targetBranch, mergeCommit } = request;
  const keyOf = (commit: string) =>
    `${access.url} ${targetBranch} ${expected} ${commit}`;
  if (accepted.get(keyOf(head))) {
    return true;
  }
  const result = await inScratchRepository(signal, async call => {
    const commits = [head, expected, ...(mergeCommit ? [mergeCommit] : [])];
    const specs = [`+refs/heads/${targetBranch}:${TARGET}`, ...commits];
    const found = await ignoreUnknownCommit(
      fetchRefs(access, { specs, options: ['--filter=blob:none'] }, call),
    );
    if (!found) {
      return false;
    }
    const target = await targetBeforeMerge(request, expected, call);
    // Check every update, not only the resulting files: a rebase drops merge
    // commits, and with them whatever they undo.
    let commit: string | undefined = head;
    while (commit && commit !== expected && !accepted.has(keyOf(commit))) {
      commit = await checkUpdate(access, { commit, target, expected }, call);
    }
    return commit !== undefined;
  });
  if (result) {
    accepted.set(keyOf(head), true);
  }
  return result;
}

/**
 * Checks the last update of a branch.
 *
 * @returns the commit that was updated, or undefined if this is no pure update
 */
async function checkUpdate(
  access: Access,
  {
    commit,
    target,
    expected,
  }: Record<'commit' | 'target' | 'expected', string>,
  call: ScratchCall,
): Promise<string | undefined> {
  const oldBase = await soleMergeBase(target, expected, call);
  const newBase = await soleMergeBase(target, commit, call);
  if (
    !oldBase ||
    !newBase ||
    oldBase === expected ||
    // The new base must descend from the old one. From an older base, a merge would
    // restore what the target branch has reverted.
    (await soleMergeBase(oldBase, newBase, call)) !== oldBase ||
    !(await hasSameChanges(
      access,
      { oldBase, expected, newBase, commit },
      call,
    ))
  ) {
    return undefined;
  }
  const parents = await parentsOf(commit, call);
  if (parents.length > 1) {
    const others = parents.filter(parent => parent !== newBase);
    return others.length === 1 ? others[0] : undefined;
  }
  const isRebase =
    (await countCommits(newBase, commit, call, '--merges')) === 0 &&
    (await countCommits(newBase, commit, call)) <=
      (await countCommits(oldBase, expected, call));
  return isRebase ? expected : undefined;
}

/** With several merge bases, a merge changes more than a diff from one shows. */
async function soleMergeBase(a: string, b: string, call: ScratchCall) {
  const bases = await mergeBases(a, b, call);
  return bases.length === 1 ? bases[0] : undefined;
}

/** Whether `commit` changes in `newBase` what `expected` changes in `oldBase`. */
async function hasSameChanges(
  access: Access,
  commits: Record<'oldBase' | 'expected' | 'newBase' | 'commit', string>,
  call: ScratchCall,
): Promise<boolean> {
  const { oldBase, expected, newBase, commit } = commits;
  const proposed = await changesBetween(oldBase, expected, call);
  const added = await changesBetween(oldBase, newBase, call);
  const actual = await changesBetween(newBase, commit, call);
  if ([...actual.keys()].some(path => !proposed.has(path))) {
    return false;
  }
  for (const [path, change] of proposed) {
    const onTarget = added.get(path);
    // A file that the head does not change is as on the target branch.
    const result = actual.get(path) ?? onTarget;
    const isExpected =
      result &&
      (onTarget
        ? await isMergeOf(access, { change, onTarget, result }, call.signal)
        : isSameResult(result, change));
    if (!isExpected) {
      return false;
    }
  }
  return true;
}

/**
 * Returns the revision of the target branch before the pull request was merged. After
 * the merge, the branch contains the head, so a comparison with it would hide any
 * change.
 */
async function targetBeforeMerge(
  { head, mergeCommit }: Request,
  expected: string,
  call: ScratchCall,
): Promise<string> {
  if (mergeCommit !== head) {
    return mergeCommit ? `${mergeCommit}^` : TARGET;
  }
  // A fast-forward does not record where the target branch was.
  return (
    (await parentsOf(head, call)).at(1) ??
    `${head}~${await countCommits(head, expected, call)}`
  );
}

async function parentsOf(commit: string, call: ScratchCall) {
  return (await gitOutput(['rev-parse', `${commit}^@`], call)).split('\n');
}

async function countCommits(
  from: string,
  to: string,
  call: ScratchCall,
  kind = '--no-merges',
) {
  const args = ['rev-list', '--count', kind, `${from}..${to}`];
  return Number(await gitOutput(args, call));
}

async function changesBetween(
  from: string,
  to: string,
  call: ScratchCall,
): Promise<Map<string, Change>> {
  const args = ['diff-tree', '-r', '-z', '--no-renames', from, to];
  const { stdout } = await git(args, call);
  const entries = stdout.matchAll(/:(\d+) (\d+) (\w+) (\w+) \w\0([^\0]*)\0/g);
  return new Map(
    [...entries].map(([, oldMode, newMode, oldBlob, newBlob, path]) => [
      path,
      { oldMode, newMode, oldBlob, newBlob },
    ]),
  );
}

function isSameResult(a: Change, b: Change): boolean {
  return a.newMode === b.newMode && a.newBlob === b.newBlob;
}

/** Whether `result` is the conflict-free merge of two changes to one file. */
async function isMergeOf(
  access: Access,
  {
    change,
    onTarget,
    result,
  }: Record<'change' | 'onTarget' | 'result', Change>,
  signal: AbortSignal,
): Promise<boolean> {
  if (isSameResult(change, onTarget)) {
    return isSameResult(result, change);
  }
  const { oldMode, newMode } = change;
  if (
    ![oldMode, newMode, onTarget.newMode].every(m => REGULAR_FILE.test(m)) ||
    result.newMode !== (newMode === oldMode ? onTarget.newMode : newMode)
  ) {
    return false;
  }
  const blobs = [change.newBlob, change.oldBlob, onTarget.newBlob];
  // A server may omit the blobs of commits that the repository already has.
  return inScratchRepository(signal, async call => {
    await fetchRefs(access, { specs: blobs }, call);
    const files: string[] = [];
    for (const blob of blobs) {
      files.push(await gitOutput(['unpack-file', blob], call));
    }
    const { code } = await git(['merge-file', '--quiet', ...files], {
      ...call,
      answers: NOT_MERGED,
    });
    const hash = ['hash-object', '--no-filters', files[0]];
    return code === 0 && (await gitOutput(hash, call)) === result.newBlob;
  });
}
