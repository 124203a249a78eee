import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import {
  isTerminal,
  Outbound,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  Branches,
  describeCredentials,
  HostError,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { readFile, rm } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { checkBranch, checkUrl } from './arguments';
import { Access } from './environment';
import { git, GitCall, GitError, gitOutput } from './Git';
import { describeRedirect } from './describeRedirect';
import {
  MAINTENANCE,
  describeTlsFailure,
  NETWORK_ERROR,
  UNAUTHENTICATED,
} from './network';

const FORBIDDEN = /The requested URL returned error: 403/;
const NOT_FOUND = /repository '.*' not found/;
const DEFAULT_BRANCH = /^ref: refs\/heads\/(\S+)\tHEAD$/m;
const NEW_TOKEN_DELAYS_MS = [500, 1_500, 3_000];
/** Shorter than the default timeout of a poll, which a large fetch may also reach. */
const LISTING_TIMEOUT_MS = 45_000;

/** The host's address or a token for it could not be obtained. */
class LookupError extends Error {}

/**
 * Validates a repository URL and resolves its access from the grants.
 *
 * @throws TerminalError if the URL is invalid or no grant covers it.
 */
export async function resolveAccess(
  outbound: Outbound,
  url: string,
): Promise<Access> {
  return outbound.repository(checkUrl(url)).catch(error => {
    throw isTerminal(error)
      ? error
      : new LookupError(error.message, { cause: error });
  });
}

// Prevents git from discovering an enclosing repository and using its
// configuration.
const NO_REPOSITORY = { GIT_DIR: '/dev/null' };

/** Lists the refs of a remote with their hashes. */
export async function listRemote(
  access: Access,
  patterns: string[],
  call: { cwd: string; signal?: AbortSignal },
): Promise<Map<string, string>> {
  const output = await translateErrors(access, () =>
    gitOutput(['ls-remote', '--quiet', '--', access.url, ...patterns], {
      ...call,
      access,
      env: NO_REPOSITORY,
    }),
  );
  return new Map(
    output
      .split('\n')
      .filter(Boolean)
      .map(line => {
        const [hash, ref] = line.split('\t');
        return [ref, hash];
      }),
  );
}

export async function listBranches(
  access: Access,
  call: { cwd: string; signal?: AbortSignal },
): Promise<Branches> {
  const output = await translateErrors(access, () =>
    gitOutput(
      [
        // Later versions of the protocol need a second request.
        '-c',
        'protocol.version=0',
        'ls-remote',
        '--quiet',
        '--symref',
        '--',
        access.url,
        'HEAD',
        'refs/heads/*',
      ],
      { ...call, access, env: NO_REPOSITORY },
    ),
  );
  const heads = [...output.matchAll(/^([0-9a-f]+)\trefs\/heads\/(.+)$/gm)];
  return {
    heads: new Map(heads.map(([, hash, branch]) => [branch, hash])),
    defaultBranch: DEFAULT_BRANCH.exec(output)?.[1],
  };
}

/** Returns the name of a remote's default branch, if it has one. */
export async function findDefaultBranch(
  access: Access,
  call: { cwd: string; signal?: AbortSignal },
): Promise<string | undefined> {
  const output = await translateErrors(access, () =>
    gitOutput(['ls-remote', '--quiet', '--symref', '--', access.url, 'HEAD'], {
      ...call,
      access,
      env: NO_REPOSITORY,
    }),
  );
  return DEFAULT_BRANCH.exec(output)?.[1];
}

/** Like {@link findDefaultBranch}, but throws if there is none. */
export async function defaultBranch(
  access: Access,
  call: { cwd: string; signal?: AbortSignal },
): Promise<string> {
  const branch = await findDefaultBranch(access, call);
  if (!branch) {
    throw new TerminalError(
      `${repositoryName(access.url)} has no default branch. Specify a branch.`,
    );
  }
  return checkBranch(branch);
}

/**
 * Fetches refs into a local repository.
 *
 * @param refs - `checkOut` also checks out the files into the empty working
 * tree
 * @returns false if the remote has no such ref.
 */
export async function fetchRefs(
  access: Access,
  refs: {
    specs: string[];
    options?: string[];
    remote?: string;
    checkOut?: boolean;
  },
  call: Pick<GitCall, 'cwd' | 'signal' | 'env'>,
): Promise<boolean> {
  try {
    await translateErrors(access, () =>
      git(
        [
          ...(refs.checkOut
            ? ['pull', '--ff-only']
            : ['fetch', '--no-write-fetch-head']),
          '--quiet',
          '--no-tags',
          '--no-recurse-submodules',
          ...(refs.options ?? []),
          '--',
          refs.remote ?? access.url,
          ...refs.specs,
        ],
        { ...call, access },
      ),
    );
    return true;
  } catch (error) {
    if (
      error instanceof GitError &&
      /couldn't find remote ref/.test(error.stderr)
    ) {
      return false;
    }
    throw error;
  }
}

/**
 * Fetches the default branch. Reads its name from the packet trace to save a
 * request.
 *
 * @param refs - `traceFile` is the temporary file for the trace
 * @returns the branch name
 */
export async function fetchDefaultBranch(
  access: Access,
  refs: {
    local: string;
    options?: string[];
    checkOut: boolean;
    traceFile: string;
  },
  call: { cwd: string; signal?: AbortSignal },
): Promise<string> {
  const { local, options, checkOut, traceFile } = refs;
  try {
    const found = await fetchRefs(
      access,
      { specs: [`HEAD:${local}`], options, checkOut },
      { ...call, env: { GIT_TRACE_PACKET: traceFile } },
    );
    const trace = found
      ? await readFile(traceFile, 'utf8').catch(() => '')
      : '';
    const branch =
      / HEAD symref-target:refs\/heads\/(\S+)$/m.exec(trace)?.[1] ??
      /\bsymref=HEAD:refs\/heads\/(\S+)/.exec(trace)?.[1];
    return branch ? checkBranch(branch) : await defaultBranch(access, call);
  } finally {
    await rm(traceFile, { force: true });
  }
}

/**
 * Whether the remote does not have the commit, or does not allow fetching it.
 */
export function isUnknownCommitError(error: unknown): boolean {
  return (
    isUnadvertisedError(error) ||
    (error instanceof GitError && /not our ref/.test(error.stderr))
  );
}

/** Whether the server refused to send a commit by its hash. */
export function isUnadvertisedError(error: unknown): boolean {
  return error instanceof GitError && /unadvertised object/.test(error.stderr);
}

/** Returns undefined if the remote does not have the commit. */
export async function ignoreUnknownCommit<T>(
  operation: Promise<T>,
): Promise<T | undefined> {
  return operation.catch(error => {
    if (isUnknownCommitError(error)) {
      return undefined;
    }
    throw error;
  });
}

export function isNetworkError(error: unknown): boolean {
  return error instanceof GitError && NETWORK_ERROR.test(error.stderr);
}

/** Whether the host is unreachable, overloaded or failing, which may be brief. */
export function isOutage(error: unknown): boolean {
  if (!(error instanceof GitError)) {
    return error instanceof LookupError;
  }
  const { hostFailure, stderr } = error;
  return (
    hostFailure === 'unavailable' ||
    (hostFailure === 'noResponse' && !describeTlsFailure(stderr))
  );
}

/** Whether a rule or a hook of the server declined a push. */
export function isDeclinedPush(error: unknown): error is GitError {
  return (
    error instanceof GitError &&
    /\[remote rejected\]/.test(error.stderr) &&
    !isOutage(error)
  );
}

/** Limits a poll's listing, so that a host that hangs is recognized as such. */
export function listingSignal(signal?: AbortSignal): AbortSignal {
  const controller = new AbortController();
  const message = `The git host did not respond within ${
    LISTING_TIMEOUT_MS / 1000
  } s.`;
  const abort = () => controller.abort(new HostError(message, 'noResponse'));
  setTimeout(abort, LISTING_TIMEOUT_MS).unref();
  return signal
    ? AbortSignal.any([signal, controller.signal])
    : controller.signal;
}

/**
 * Converts git errors that a retry cannot fix into a `TerminalError` with a
 * clear message.
 */
export async function translateErrors<T>(
  access: Access,
  action: () => Promise<T>,
): Promise<T> {
  try {
    return await retryNewToken(access, action);
  } catch (error) {
    const reason =
      error instanceof GitError &&
      !MAINTENANCE.test(error.stderr) &&
      ((await reasonOfRedirect(access, error.stderr)) ??
        reasonOf(access, error.stderr));
    throw reason
      ? new TerminalError(`${repositoryName(access.url)} ${reason}`, {
          cause: error,
        })
      : error;
  }
}

/** Whether the remote rejected the credentials, or hid the repository. */
export function isAccessDeniedError(error: unknown): boolean {
  return (
    error instanceof GitError &&
    !MAINTENANCE.test(error.stderr) &&
    [UNAUTHENTICATED, FORBIDDEN, NOT_FOUND].some(denial =>
      denial.test(error.stderr),
    )
  );
}

/** GitHub can deny access to an App's token that it has only just issued. */
async function retryNewToken<T>(
  { credentials }: Access,
  action: () => Promise<T>,
): Promise<T> {
  const isGithub = credentials?.username === 'x-access-token';
  for (const delayMs of isGithub ? NEW_TOKEN_DELAYS_MS : []) {
    try {
      return await action();
    } catch (error) {
      if (!isAccessDeniedError(error)) {
        throw error;
      }
    }
    await sleep(delayMs);
  }
  return action();
}

/**
 * Redirects are not followed, because the grant covers only the requested URL.
 */
async function reasonOfRedirect(
  access: Access,
  stderr: string,
): Promise<string | undefined> {
  if (/returned error: 30[18]/.test(stderr)) {
    return `has moved${await describeRedirect(access)}. Use its new URL.`;
  }
  if (/returned error: 30[237]/.test(stderr)) {
    const to = await describeRedirect(access);
    return `redirects${to}, and redirects are not followed. This may be a login page: check the URL and ${describeCredentials(
      access,
    )}.`;
  }
  return undefined;
}

const HASH_MISMATCH = /mismatched algorithms/;

/**
 * Whether the remote uses a different hash algorithm than the local repository.
 */
export function isHashMismatchError(error: unknown): boolean {
  const { cause } = error as Error;
  return cause instanceof GitError && HASH_MISMATCH.test(cause.stderr);
}

function reasonOf(access: Access, stderr: string): string | undefined {
  const credentials = describeCredentials(access);
  if (UNAUTHENTICATED.test(stderr)) {
    if (access.credentials) {
      return `rejected ${credentials}. Ask an administrator to renew them.`;
    }
    // Backstage returns no token if the owner has not installed the App.
    return /github|\.ghe\.com$/.test(new URL(access.url).host)
      ? "requires credentials, and there are none. Ask an administrator to install the GitHub App for the repository's owner, or to add a token to the integration or the grant."
      : 'requires credentials, and there are none. Ask an administrator to add them to the grant or, for HTTPS, to the integration.';
  }
  if (FORBIDDEN.test(stderr)) {
    // The host may have another reason, such as an archived repository.
    const said = /^remote: +(.{1,200}?)[.\s]*$/m.exec(stderr)?.[1];
    const advice = said
      ? `It says: ${said}. If rights are missing, ask`
      : 'Ask';
    return `denied access with ${credentials}. ${advice} an administrator for credentials with write access.`;
  }
  if (NOT_FOUND.test(stderr)) {
    return `does not exist, or ${credentials} cannot access it. Check the URL.`;
  }
  if (HASH_MISMATCH.test(stderr)) {
    return 'uses SHA-256 objects, which are not supported. Use a SHA-1 repository.';
  }
  return undefined;
}
