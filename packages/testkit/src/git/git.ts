import { spawn } from 'node:child_process';

export interface GitCall {
  cwd: string;
  env?: Record<string, string>;
  input?: string | Buffer;
}

/**
 * Runs `git` without the user's configuration, and returns its output.
 *
 * @throws Error with git's message if it fails.
 */
export async function git(args: string[], call: GitCall): Promise<string> {
  return (await gitBytes(args, call)).toString('utf8');
}

/** Like {@link git}, for output that may not be UTF-8. */
export async function gitBytes(args: string[], call: GitCall): Promise<Buffer> {
  // Commits follow the clock of this process, which the demo simulates.
  const now = gitDate(new Date());
  const dates = { GIT_AUTHOR_DATE: now, GIT_COMMITTER_DATE: now };
  const child = spawn('git', args, {
    cwd: call.cwd,
    env: { ...isolatedEnvironment(), ...dates, ...call.env },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  const out: Buffer[] = [];
  const err: Buffer[] = [];
  child.stdout.on('data', chunk => out.push(chunk));
  child.stderr.on('data', chunk => err.push(chunk));
  // git may exit without reading its input.
  child.stdin.on('error', () => {});
  child.stdin.end(call.input ?? '');
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
  if (code !== 0) {
    const stderr = Buffer.concat(err).toString('utf8').trim();
    throw new Error(`git ${args[0]} failed: ${stderr || `code ${code}`}`);
  }
  return Buffer.concat(out);
}

/** Formats a time in git's raw date format. */
export function gitDate(date: Date): string {
  return `${Math.floor(date.getTime() / 1000)} +0000`;
}

/** An environment that makes git behave the same on every machine. */
export function isolatedEnvironment(): Record<string, string> {
  const { PATH = '', SystemRoot, TEMP, TMP, TMPDIR } = process.env;
  const inherited = Object.entries({ SystemRoot, TEMP, TMP, TMPDIR }).filter(
    (entry): entry is [string, string] => entry[1] !== undefined,
  );
  return {
    ...Object.fromEntries(inherited),
    PATH,
    LC_ALL: 'C',
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_TERMINAL_PROMPT: '0',
    GIT_DEFAULT_REF_FORMAT: 'files',
  };
}
