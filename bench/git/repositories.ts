import { runProgram } from '@promotions/backstage-plugin-promotions-node';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { developerEnvironment, Remote } from '@promotions/testkit/git';

/** Number of files in the large repository, besides the one that promotions edit. */
const FILES = 2_000;
const FILES_PER_FOLDER = 50;

export const VALUES = 'values.yaml';

/** Adds commits that each replace one file with incompressible content. */
export async function fillRepository(
  remote: Remote,
  { commits, bytes }: { commits: number; bytes: number },
): Promise<void> {
  const child = spawn('git', ['fast-import', '--quiet', '--force'], {
    cwd: remote.server.repositories.directory(remote.repo),
    stdio: ['pipe', 'inherit', 'inherit'],
  });
  const ended = once(child, 'close');
  const size = Math.round(bytes / commits);
  const begin = Math.floor(Date.now() / 1000) - commits;
  for (let n = 0; n < commits; n++) {
    const file = n % FILES;
    const from = n === 0 ? 'from refs/heads/main^0\n' : '';
    const head = `commit refs/heads/main
committer Dev <dev@example.com> ${begin + n} +0000
data 6
Change
${from}M 100644 inline folder-${Math.floor(
      file / FILES_PER_FOLDER,
    )}/file-${file}
data ${size}
`;
    const data = Buffer.concat([
      Buffer.from(head),
      randomBytes(size),
      Buffer.from('\n'),
    ]);
    if (!child.stdin.write(data)) {
      await once(child.stdin, 'drain');
    }
  }
  child.stdin.end();
  const [code] = await ended;
  if (code !== 0) {
    throw new Error(`git fast-import exited with ${code}.`);
  }
}

/** Starts git as promotions do, because forking this large process is slow. */
export async function plainGit(cwd: string, ...args: string[]): Promise<void> {
  const { code, stderr } = await runProgram({
    command: 'git',
    args,
    cwd,
    env: developerEnvironment as Record<string, string>,
    maxOutput: 1e6,
    messages: { missing: 'git is not installed.', tooMuch: 'Too much output.' },
  });
  if (code !== 0) {
    throw new Error(`git ${args[0]} failed: ${stderr}`);
  }
}
