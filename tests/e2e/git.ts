import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Demo } from './Demo';

const run = promisify(execFile);

/** Runs git in the directory with a test identity. */
async function git(cwd: string, ...args: string[]): Promise<string> {
  const { stdout } = await run(
    'git',
    ['-c', 'user.name=E2E', '-c', 'user.email=e2e@example.com', ...args],
    { cwd },
  );
  return stdout.trim();
}

/** Runs `work` in a temporary clone of a demo repository. */
export async function withClone<T>(
  demo: Demo,
  repository: string,
  work: (clone: {
    git(...args: string[]): Promise<string>;
    read(file: string): Promise<string>;
    write(file: string, text: string): Promise<void>;
  }) => Promise<T>,
): Promise<T> {
  const folder = await fs.mkdtemp(path.join(os.tmpdir(), 'promotions-clone-'));
  try {
    await git(
      folder,
      'clone',
      '-q',
      `${demo.gitUrl}/git/${repository}.git`,
      '.',
    );
    return await work({
      git: (...args) => git(folder, ...args),
      read: file => fs.readFile(path.join(folder, file), 'utf8'),
      write: (file, text) => fs.writeFile(path.join(folder, file), text),
    });
  } finally {
    await fs.rm(folder, { recursive: true, force: true });
  }
}

/** The commits that a promotion added to the branch. */
export async function commitsOf(
  demo: Demo,
  repository: string,
  promotionId: string,
): Promise<string[]> {
  return withClone(demo, repository, async clone => {
    const log = await clone.git('log', '--format=%H', `--grep=${promotionId}`);
    return log === '' ? [] : log.split('\n');
  });
}

/**
 * Counts the pushes in the server's log that moved the branch to one of the
 * commits.
 */
export async function pushesOf(
  demo: Demo,
  repository: string,
  commits: string[],
): Promise<number> {
  const log = await fs.readFile(
    path.join(demo.dataDir, 'pushes.jsonl'),
    'utf8',
  );
  return log
    .split('\n')
    .filter(line => line !== '')
    .map(line => JSON.parse(line))
    .filter(
      push =>
        push.repo === repository &&
        commits.includes(push.new) &&
        push.old !== push.new,
    ).length;
}

/**
 * A hook that records the pushed commit messages, and blocks until its own file
 * is deleted.
 */
const holdingHook = (repository: string) => `#!/bin/sh
[ "$PROMOTIONS_REPOSITORY" = '${repository}' ] || exit 0
while read -r old new ref; do git log -1 --format=%B "$new" >> "$0.held"; done
while [ -e "$0" ]; do sleep 0.1; done
`;

/**
 * While `work` runs, pushes to the repository are received but neither applied
 * nor answered.
 */
export async function holdingPushes<T>(
  demo: Demo,
  repository: string,
  work: (isHeld: (promotionId: string) => Promise<boolean>) => Promise<T>,
): Promise<T> {
  const hook = path.join(demo.dataDir, 'git/.hooks/pre-receive');
  await fs.writeFile(`${hook}.held`, '');
  await fs.writeFile(`${hook}.new`, holdingHook(repository), { mode: 0o755 });
  await fs.rename(`${hook}.new`, hook);
  try {
    return await work(async promotionId =>
      (await fs.readFile(`${hook}.held`, 'utf8')).includes(promotionId),
    );
  } finally {
    await fs.rm(hook);
  }
}
