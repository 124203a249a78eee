import {
  ProgramResult,
  runProgram,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  HostError,
  temporaryDirectory,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { Access, gitEnvironment, needsGitSuffix, redact } from './environment';
import {
  describeNetworkFailure,
  hostFailureIn,
  proxyCredentialsFor,
} from './network';
import { withoutAddress } from './withoutAddress';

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
export class GitError extends HostError {
  /** @param access - its URL is replaced by the repository name in the message */
  constructor(
    readonly command: string,
    readonly stderr: string,
    access?: Access,
  ) {
    const { url, credentials } = access ?? {};
    const output = url ? withoutAddress(stderr, url) : stderr;
    const cause = url && describeNetworkFailure(stderr, url);
    super(
      `git ${command} failed: ${cause || summary(output)}`,
      hostFailureIn(stderr, credentials !== undefined),
    );
    this.name = 'GitError';
  }
}

// The first version that reads configuration from the environment. Older
// versions would silently ignore the security settings.
const MIN_VERSION = [2, 31];

const MAX_OUTPUT = 32 * 1024 * 1024;

const MESSAGES = {
  missing: `git is not installed on the backend host. Ask an administrator to add git ${MIN_VERSION.join(
    '.',
  )} or later to the backend's image.`,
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
  try {
    return await run(args, call);
  } catch (error) {
    if (!(await isRedirectToGitSuffix(error, call))) {
      throw error;
    }
    return run(args, call);
  }
}

/**
 * Detects and caches the one redirect that is followed. It stays within the
 * grant, which covers a repository with and without `.git`.
 */
async function isRedirectToGitSuffix(
  error: unknown,
  { access, signal }: GitCall,
): Promise<boolean> {
  if (
    !access ||
    access.url.endsWith('.git') ||
    !(error instanceof GitError && /returned error: 30\d/.test(error.stderr))
  ) {
    return false;
  }
  if ((await redirectTarget(access, signal)) === `${access.url}.git`) {
    needsGitSuffix.set(access.url, true);
  }
  // A concurrent call may have cached it first.
  return needsGitSuffix.has(access.url);
}

/** The repository URL that a remote redirects to. Does not follow the redirect. */
export async function redirectTarget(
  access: Access,
  signal?: AbortSignal,
): Promise<string | undefined> {
  const { stderr } = await run(
    ['ls-remote', '--quiet', '--', access.url, 'HEAD'],
    {
      cwd: temporaryDirectory(),
      access,
      signal,
      env: {
        GIT_DIR: '/dev/null',
        // Git redacts credentials in the trace.
        GIT_TRACE_CURL: '1',
        GIT_TRACE_CURL_NO_DATA: '1',
      },
      answers: [128],
    },
  ).catch(() => ({ stderr: '' }));
  signal?.throwIfAborted();
  const location = /<= Recv header: location: (\S+)/i.exec(stderr)?.[1];
  if (!location || !URL.canParse(location, access.url)) {
    return undefined;
  }
  const { protocol, origin, pathname } = new URL(location, access.url);
  return /^https?:$/.test(protocol)
    ? origin + pathname.replace(/\/info\/refs$/, '')
    : undefined;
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
      // Git does not discover bare repositories. See `safe.bareRepository`.
      ...(isBare(call.cwd) && { GIT_DIR: resolve(call.cwd) }),
      ...call.env,
    },
    input: call.input,
    signal: call.signal,
    maxOutput: MAX_OUTPUT,
    messages: MESSAGES,
  });
  if (result.code !== 0 && !call.answers?.includes(result.code)) {
    const { url, credentials } = call.access ?? {};
    const stderr = [credentials, proxyCredentialsFor(url)].reduce(
      redact,
      result.stderr,
    );
    throw new GitError(args[args[0] === '-c' ? 2 : 0], stderr, call.access);
  }
  return result;
}

function isBare(directory: string): boolean {
  const has = (name: string) => existsSync(join(directory, name));
  return !has('.git') && has('HEAD');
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
  const { stdout } = await run(['--version'], { cwd: temporaryDirectory() });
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

/** The text around a server's reason for an error. */
const BOILERPLATE =
  /^(remote:\s*)+(error:\s*)*|^! \[remote rejected\] +\S+ -> \S+ |^error: failed to push some refs.*/;

/** Extracts the error lines, without hints and progress output. */
function summary(stderr: string): string {
  const lines = stderr
    .split(/[\r\n]+/)
    .map(line => line.trim())
    .filter(line => line !== '' && !/^(hint|warning):/.test(line));
  const errors = lines
    .filter(line => /^(fatal|error|remote|!)/.test(line))
    .map(line => line.replace(BOILERPLATE, ''))
    .filter(Boolean);
  return (errors.length > 0 ? errors : lines).join(' ').slice(0, 500);
}
