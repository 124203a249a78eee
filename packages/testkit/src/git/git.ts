import { launchGit } from './launchGit';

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
  const env = { ...isolatedEnvironment(), ...dates, ...call.env };
  const { stdout, failure } = await launchGit({ ...call, args, env });
  if (failure) {
    throw new Error(`git ${args[0]} failed: ${failure}`);
  }
  return stdout;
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
