import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import {
  StepContext,
  stepOwner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { checkBranch } from '../git/arguments';
import { mergeBases } from '../git/changedPaths';
import { rebase } from '../git/rebase';
import { fetchBranch, Unpublished } from '../git/unpublished';
import { WorkRepository } from '../git/WorkRepository';
import { generatedBranch } from '../steps/defaults';
import { replaceFiles } from './replace';
import { Push } from './send';

/** The branch that a `git-push` step pushes to. */
export function targetBranchOf(
  repository: WorkRepository,
  context: StepContext<{
    path: string;
    targetBranch?: string;
    generateTargetBranch?: boolean;
  }>,
): string {
  const { path, targetBranch, generateTargetBranch } = context.config;
  const named = generateTargetBranch ? generatedBranch(context) : targetBranch;
  if (named === undefined && repository.isDetached) {
    throw new TerminalError(
      `The clone at "${path}" is a checkout of a commit or tag, so it has no branch to push to. Set \`targetBranch\`, or clone a branch.`,
    );
  }
  return checkBranch(named ?? repository.branch);
}

/**
 * Whether the branch must end up with all files of the clone, instead of only
 * the changes of its commits.
 */
export function pushesAllFiles({ repository, branch, context }: Push): boolean {
  return (
    branch !== repository.branch &&
    (context.config.force === true ||
      repository.isCleared ||
      repository.isDetached)
  );
}

/** See `PlannedPush.basesOn`. */
export async function basesOn(push: Push, name: string): Promise<string[]> {
  const { repository, access } = push;
  const { signal } = push.context;
  const branch = checkBranch(name);
  const tip = await fetchBranch(repository, access, { branch, signal });
  if (!tip) {
    return [];
  }
  if (branch === push.branch) {
    // A rebase carries only the commits of the steps.
    const carriesClone =
      pushesAllFiles(push) ||
      (await repository.contains(await repository.head(), tip));
    return carriesClone ? [tip] : [];
  }
  const call = { cwd: repository.directory, signal };
  return [...(await mergeBases(tip, 'HEAD', call)), tip];
}

/** Returns the commit to push, which descends from the head of the branch. */
export async function tipToPush(
  push: Push,
  { remote, head, commits, fastForward }: Unpublished,
): Promise<string> {
  const { repository, branch, committer, context } = push;
  if (fastForward || !remote) {
    return head;
  }
  if (!pushesAllFiles(push)) {
    const { signal } = context;
    const date = stepOwner(context).createdAt;
    const options = { branch, committer, date, signal };
    return rebase(repository, remote, commits, options);
  }
  const tip = await replaceFiles(push, { remote, head });
  if (tip !== remote && !context.config.force && !repository.isCleared) {
    throw new TerminalError(
      `Branch "${branch}" of ${repositoryName(
        repository.url,
      )} has commits that the checkout lacks. Clone that branch and make the changes there, or set \`force: true\` to replace its files.`,
    );
  }
  return tip;
}
