import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  PullRequest,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Access } from '../git/environment';
import { gitOutput } from '../git/Git';
import { fetchRefs } from '../git/remote';
import { inScratchRepository } from '../git/scratchRepository';
import { clearOutput } from './clear';
import { readHeads } from './forgeLag';

type Context = StepContext<unknown>;

/**
 * Guards an open pull request that replaces files of its target branch. A
 * forge would merge it with concurrent changes, into files that no step
 * rendered.
 *
 * @throws TerminalError if the cleared files have changed on the target branch
 * since `git-clear`
 */
export async function assertTargetUnchanged(
  access: Access,
  { number, head, targetBranch }: PullRequest,
  context: Context,
): Promise<void> {
  const cleared = clearedFiles(access, targetBranch, context);
  if (!cleared) {
    return;
  }
  const { base, paths } = cleared;
  const { signal } = context;
  const [tip = base] = await readHeads(access, [targetBranch], signal);
  if (
    (await haveSameFiles(access, [base, tip], paths, signal)) ||
    // The pull request itself changed the branch: it was merged after its state was
    // read.
    (await haveSameFiles(access, [head, tip], paths, signal))
  ) {
    return;
  }
  throw new TerminalError(
    `Branch "${targetBranch}" changed after its files were rendered, so merging pull request #${number} would mix two versions. Retry to render them again.`,
  );
}

/** Whether a merge has mixed the rendered files with other changes. */
export async function wasMergeMixed(
  access: Access,
  { head, mergeCommit, targetBranch }: PullRequest,
  context: Context,
): Promise<boolean> {
  const { paths } = clearedFiles(access, targetBranch, context) ?? {};
  if (!mergeCommit || !paths) {
    return false;
  }
  const { signal } = context;
  return !(await haveSameFiles(access, [head, mergeCommit], paths, signal));
}

/** The paths that `git-clear` deleted, and the commit that it started from. */
function clearedFiles(access: Access, branch: string, context: Context) {
  const { stage, state } = context;
  // Other steps can have outputs of the same shape.
  if (!stage.promotion.steps.some(({ uses }) => uses === 'git-clear')) {
    return undefined;
  }
  const outputs = clearOutputsIn(state).filter(
    cleared =>
      cleared.branch === branch &&
      repositoryKey(cleared.repository) === repositoryKey(access.url),
  );
  const base = outputs.at(-1)?.base;
  const paths = outputs.map(({ only = '.' }) => only);
  return base ? { base, paths } : undefined;
}

/** The outputs of the steps in a bundle are nested under its ID. */
function clearOutputsIn(value: unknown): Array<z.infer<typeof clearOutput>> {
  if (typeof value !== 'object' || value === null) {
    return [];
  }
  const { data } = clearOutput.safeParse(value);
  return data ? [data] : Object.values(value).flatMap(clearOutputsIn);
}

async function haveSameFiles(
  access: Access,
  commits: [string, string],
  paths: string[],
  signal: AbortSignal,
): Promise<boolean> {
  if (commits[0] === commits[1]) {
    return true;
  }
  return inScratchRepository(signal, async call => {
    const options = ['--depth=1', '--filter=blob:none'];
    await fetchRefs(access, { specs: commits, options }, call);
    const diff = ['diff-tree', '-r', '--name-only', ...commits, '--'];
    const pathspecs = paths.map(path => `:(literal)${path}`);
    return (await gitOutput([...diff, ...pathspecs], call)) === '';
  });
}
