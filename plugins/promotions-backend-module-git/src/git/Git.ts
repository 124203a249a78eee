import {
  ProgramResult,
  runProgram,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { Access, gitEnvironment, redact } from './environment';
import { withoutAddress } from './withoutAddress';

/** Options for one git invocation. */
export interface GitCall {
  cwd: string;
  signal?: AbortSignal;
  /**
   * The only remote that the call may access. Without it, network access is
   * disabled.
   */
  access?: Access;
  env?: Record<string, string>;
  input?: string;
  /** Non-zero exit codes that do not indicate failure. */
  answers?: number[];
}

/** A failed git command. The message contains no credentials. */
export class GitError extends Error {
  /** @param url - remote URL, replaced by the repository name in the message */
  constructor(readonly command: string, readonly stderr: string, url?: string) {
    const output = url ? withoutAddress(stderr, url) : stderr;
    super(`git ${command} failed: ${summary(output)}`);
    this.name = 'GitError';
  }
}

// The first version that reads configuration from the environment. Older
// versions would silently ignore the security settings.
const MIN_VERSION = [2, 31];

const MAX_OUTPUT = 32 * 1024 * 1024;

const MESSAGES = {
  missing: `git is not installed on the backend host. Install git ${MIN_VERSION.join(
    '.',
  )} or later.`,
  tooMuch: 'git output exceeds the size limit. The repository is too large.',
};

/**
 * Runs git without a shell and returns its output.
 *
 * @throws GitError if it fails, TerminalError if git is not installed, or the
 * signal's reason on abort, which kills the process.
 */
export async function git(
  args: string[],
  call: GitCall,
): Promise<ProgramResult> {
  await requireVersion();
  return run(args, call);
}

async function run(args: string[], call: GitCall): Promise<ProgramResult> {
  const result = await runProgram({
    command: 'git',
    args,
    cwd: call.cwd,
    env: {
      ...gitEnvironment(call.access),
      // Prevent git from discovering an enclosing repository.
      GIT_CEILING_DIRECTORIES: dirname(call.cwd),
      ...call.env,
    },
    input: call.input,
    signal: call.signal,
    maxOutput: MAX_OUTPUT,
    messages: MESSAGES,
  });
  if (result.code !== 0 && !call.answers?.includes(result.code)) {
    throw new GitError(
      args[0],
      redact(result.stderr, call.access?.credentials),
      call.access?.url,
    );
  }
  return result;
}

/** Like `git`, but returns only the trimmed standard output. */
export async function gitOutput(
  args: string[],
  call: GitCall,
): Promise<string> {
  return (await git(args, call)).stdout.trim();
}

let version: Promise<void> | undefined;

function requireVersion(): Promise<void> {
  version ??= checkVersion().catch(error => {
    // Do not cache the failure: git may be installed later.
    version = undefined;
    throw error;
  });
  return version;
}

async function checkVersion(): Promise<void> {
  const { stdout } = await run(['--version'], { cwd: tmpdir() });
  const [major, minor] = (/(\d+)\.(\d+)/.exec(stdout) ?? [])
    .slice(1)
    .map(Number);
  if (
    major < MIN_VERSION[0] ||
    (major === MIN_VERSION[0] && minor < MIN_VERSION[1])
  ) {
    throw new TerminalError(
      `The backend host has ${stdout.trim()}, which is too old. Install git ${MIN_VERSION.join(
        '.',
      )} or later.`,
    );
  }
}

/** Extracts the error lines, without hints and progress output. */
function summary(stderr: string): string {
  const lines = stderr
    .split(/[\r\n]+/)
    .map(line => line.trim())
    .filter(line => line !== '' && !/^(hint|warning):/.test(line));
  const errors = lines.filter(line => /^(fatal|error|remote|!)/.test(line));
  return (errors.length > 0 ? errors : lines).join(' ').slice(0, 500);
}
