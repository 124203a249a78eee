import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { signCommit } from './commitObject';
import { git, gitOutput } from './Git';
import { Committer, identityEnvironment } from './identity';
import { WorkRepository } from './WorkRepository';

/**
 * Rebases the commits onto the remote branch in a temporary worktree, so that
 * the clone is never modified.
 *
 * @returns the new head, or the remote head if it already has the changes.
 * @throws TerminalError that lists the conflicting files.
 */
export async function rebase(
  repository: WorkRepository,
  onto: string,
  commits: string[],
  options: {
    branch: string;
    committer: Committer;
    date: string;
    signal: AbortSignal;
  },
): Promise<string> {
  const directory = join(repository.gitDirectory, 'promotions-rebase');
  const remove = () => rm(directory, { recursive: true, force: true });
  await remove();
  await repository.git(['worktree', 'prune']);
  await repository.git([
    'worktree',
    'add',
    '--quiet',
    '--force',
    '--detach',
    directory,
    onto,
  ]);
  try {
    const env = identityEnvironment(
      options.committer,
      options.committer,
      options.date,
    );
    const call = { cwd: directory, signal: options.signal, env };
    for (const commit of commits) {
      const where = { ...options, url: repository.url };
      if ((await pick(commit, call, where)) && options.committer.sign) {
        const unsigned = await gitOutput(['rev-parse', 'HEAD'], call);
        const signed = await signCommit(
          repository,
          unsigned,
          options.committer,
        );
        await git(['update-ref', 'HEAD', signed], call);
      }
    }
    return (await git(['rev-parse', 'HEAD'], call)).stdout.trim();
  } finally {
    await remove();
  }
}

/** @returns false if the branch already has the changes */
async function pick(
  commit: string,
  call: { cwd: string; signal: AbortSignal; env: Record<string, string> },
  where: { branch: string; url: string },
): Promise<boolean> {
  const { code } = await git(['cherry-pick', '--no-commit', commit], {
    ...call,
    answers: [1],
  });
  if (code !== 0) {
    const files = await git(
      ['diff', '--name-only', '--diff-filter=U', '-z'],
      call,
    );
    const names = files.stdout.split('\0').filter(Boolean);
    throw new TerminalError(
      `Rebase failed: branch "${where.branch}" of ${
        where.url
      } has conflicting changes in ${names
        .map(name => `"${name}"`)
        .join(
          ', ',
        )}. Clone the branch that you push to, or set \`force: true\` to replace the files of \`targetBranch\`.`,
    );
  }
  const staged = await git(['diff', '--cached', '--quiet', 'HEAD', '--'], {
    ...call,
    answers: [1],
  });
  if (staged.code === 1) {
    // Preserve the author, date and message.
    await git(
      [
        'commit',
        '--quiet',
        '--no-verify',
        '--cleanup=verbatim',
        `--reuse-message=${commit}`,
      ],
      call,
    );
  }
  return staged.code === 1;
}
