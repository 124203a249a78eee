import { git, untilPushed } from '@promotions/testkit/git';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface Author {
  name: string;
  email: string;
}

/** Commit authors by user name. */
export const DEVELOPERS = {
  ada: { name: 'Ada Owner', email: 'ada@example.com' },
  ben: { name: 'Ben Builder', email: 'ben@example.com' },
  wanda: { name: 'Wanda Web', email: 'wanda@example.com' },
};

export type Developer = keyof typeof DEVELOPERS;

/**
 * Clones a repository, applies `change`, commits and pushes. Starts over if
 * another push wins the race.
 *
 * @returns the commit hash, or undefined if nothing changed
 */
export async function commitAndPush(
  url: string,
  author: Author,
  change: (directory: string) => Promise<{ message: string; tag?: string }>,
): Promise<string | undefined> {
  return untilPushed(async () => {
    const directory = await mkdtemp(join(tmpdir(), 'promotions-demo-'));
    try {
      await git(['clone', '--quiet', '--branch=main', '--', url, directory], {
        cwd: tmpdir(),
      });
      const { message, tag } = await change(directory);
      const commit = await commitAll(directory, author, message);
      if (!commit) {
        return undefined;
      }
      const refs = [`HEAD:refs/heads/main`];
      if (tag) {
        refs.push(`HEAD:refs/tags/${tag}`);
      }
      const output = await git(
        ['push', '--porcelain', '--atomic', 'origin', ...refs],
        {
          cwd: directory,
        },
      );
      // The same change by the same author within one second produces the same
      // hash.
      if (output.includes('[up to date]')) {
        throw new Error('The push is rejected: this commit already exists.');
      }
      return commit;
    } finally {
      await rm(directory, { recursive: true, force: true });
    }
  });
}

/**
 * Commits all files in a directory. Returns the hash, or undefined if nothing
 * changed.
 */
async function commitAll(
  directory: string,
  author: Author,
  message: string,
): Promise<string | undefined> {
  await git(['add', '--all'], { cwd: directory });
  if (!(await git(['status', '--porcelain'], { cwd: directory }))) {
    return undefined;
  }
  await git(['commit', '--quiet', '--file=-'], {
    cwd: directory,
    input: message,
    env: {
      GIT_AUTHOR_NAME: author.name,
      GIT_AUTHOR_EMAIL: author.email,
      GIT_COMMITTER_NAME: author.name,
      GIT_COMMITTER_EMAIL: author.email,
    },
  });
  return (await git(['rev-parse', 'HEAD'], { cwd: directory })).trim();
}
