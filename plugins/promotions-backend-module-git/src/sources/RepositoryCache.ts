import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import { mkdir, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CacheFolder, discard, USED_FILES } from '../git/CacheFolder';
import { git } from '../git/Git';
import { Access } from '../git/environment';
import { GitLimits } from '../git/limits';
import { fetchRefs, isUnknownCommitError } from '../git/remote';
import { withSizeLimit } from '../git/size';

/**
 * The objects to fetch: only `commits`, or also `trees` to find the files that
 * a commit touches.
 */
export type Detail = 'commits' | 'trees';

const FILTERS: Record<Detail, string> = {
  commits: 'tree:0',
  trees: 'blob:none',
};

const BARE = `[core]
\trepositoryformatversion = 1
\tbare = true
`;

/** Each fetch adds a pack file, and git slows down with their number. */
const MAX_PACKS = 50;
const REPACK_TIMEOUT_MS = 60_000;

// An older lock file was left by a killed process.
const STALE_LOCK_MS = 10 * 60 * 1000;

/**
 * Cache of bare repositories, so that each poll fetches only new objects.
 * Entries can be deleted at any time.
 */
export class RepositoryCache {
  readonly folder: CacheFolder;

  constructor(
    root: string,
    private readonly limits: GitLimits,
  ) {
    this.folder = new CacheFolder(root, limits);
  }

  /** Like {@link fetchAll}, for a single ref. */
  async fetch<T>(
    access: Access,
    { ref, ...request }: Omit<FetchRequest, 'refs'> & { ref: string },
    read: (directory: string, hash: string) => Promise<T>,
  ): Promise<T> {
    return this.fetchAll(
      access,
      { ...request, refs: [ref] },
      (directory, [hash]) => read(directory, hash),
    );
  }

  /**
   * Fetches refs and reads the repository.
   *
   * @param read - receives the directory and the commit hash of each ref
   * @throws Error if the remote lacks one of the refs
   */
  async fetchAll<T>(
    access: Access,
    request: FetchRequest,
    read: Read<T>,
  ): Promise<T> {
    return this.open(access, request, ({ cwd, signal }) =>
      fetchAndRead(cwd, access, { ...request, signal }, read),
    );
  }

  /**
   * Uses the repository under a lock. Recreates it if it is corrupt.
   *
   * @param request - `files` is a repository without a filter
   */
  async open<T>(
    access: Access,
    request: { detail: Detail | 'files'; signal: AbortSignal },
    use: (call: { cwd: string; signal: AbortSignal }) => Promise<T>,
  ): Promise<T> {
    const directory = this.folder.directory(`${request.detail} ${access.url}`);
    const result = await this.folder.withLock(
      directory,
      async () => {
        await mergePacks(directory, request.detail);
        const isNew = await this.prepare(directory, access.url, request.detail);
        const attempt = () =>
          withSizeLimit(
            {
              directory,
              maxBytes: this.limits.maxRepositoryBytes,
              label: repositoryName(access.url),
              signal: request.signal,
            },
            signal => use({ cwd: directory, signal }),
          );
        try {
          return await attempt();
        } catch (error) {
          if (
            request.signal.aborted ||
            isUnknownCommitError(error) ||
            (isNew && !isTerminal(error))
          ) {
            throw error;
          }
          // The cached repository may be corrupt or too large.
          await discard(directory);
          if (isNew) {
            throw error;
          }
          await this.prepare(directory, access.url, request.detail);
          return attempt();
        }
      },
      request.signal,
    );
    await this.folder.evictIfDue();
    return result;
  }

  /** See {@link CacheFolder.evict}. */
  evict(): Promise<void> {
    return this.folder.evict();
  }

  /** @returns whether the repository was created. */
  private async prepare(
    directory: string,
    url: string,
    detail: Detail | 'files',
  ): Promise<boolean> {
    const isNew = !(await exists(join(directory, 'HEAD')));
    if (isNew) {
      await mkdir(directory, { recursive: true, mode: 0o700 });
      await git(['init', '--quiet', '--bare', directory], { cwd: directory });
    }
    // Written on each use, so that its modification time records the last use.
    await writeFile(
      join(directory, USED_FILES.repository),
      detail === 'files' ? BARE : configOf(url, detail),
    );
    await removeStaleLocks(directory);
    return isNew;
  }
}

interface FetchRequest {
  refs: string[];
  detail: Detail;
  signal: AbortSignal;
}

type Read<T> = (directory: string, hashes: string[]) => Promise<T>;

/** Returns the local name of a remote ref. */
function localRef(ref: string): string {
  return `refs/promotions/${createHash('sha256').update(ref).digest('hex')}`;
}

async function fetchAndRead<T>(
  directory: string,
  access: Access,
  request: FetchRequest,
  read: Read<T>,
): Promise<T> {
  const { refs, detail, signal } = request;
  const call = { cwd: directory, signal };
  const found = await fetchRefs(
    access,
    {
      specs: refs.map(ref => `+${ref}:${localRef(ref)}`),
      options: [`--filter=${FILTERS[detail]}`],
      remote: 'origin',
    },
    call,
  );
  if (!found) {
    throw new Error(
      `${repositoryName(access.url)} no longer has ${refs.join(' or ')}.`,
    );
  }
  // Peel annotated tags to their commits.
  const { stdout } = await git(
    ['rev-parse', ...refs.map(ref => `${localRef(ref)}^{commit}`)],
    call,
  );
  return read(directory, stdout.trim().split('\n'));
}

// A partial clone requires a named remote.
function configOf(url: string, detail: Detail): string {
  return `${BARE}[extensions]
\tpartialClone = origin
[remote "origin"]
\turl = "${url.replace(/["\\]/g, '\\$&')}"
\tpromisor = true
\tpartialclonefilter = ${FILTERS[detail]}
`;
}

async function exists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}

/**
 * Merges the packs if there are too many. Fetching again instead would shorten
 * the history in which outside changes are found.
 */
async function mergePacks(cwd: string, detail: Detail | 'files') {
  const files = await readdir(join(cwd, 'objects/pack')).catch(() => []);
  if (files.filter(name => name.endsWith('.pack')).length <= MAX_PACKS) {
    return;
  }
  // A commit that was fetched by hash has no ref, so a repack would drop it. Only the
  // `files` repository needs the flag, because partial clones keep such commits anyway.
  const keep = detail === 'files' ? ['--keep-unreachable'] : [];
  const args = ['repack', '-adq', '--no-write-bitmap-index', ...keep];
  // Do not use the caller's signal: an abort would fail the repack, and discard a
  // healthy repository.
  const signal = AbortSignal.timeout(REPACK_TIMEOUT_MS);
  await git(args, { cwd, signal }).catch(() => discard(cwd));
}

async function removeStaleLocks(directory: string): Promise<void> {
  const entries = await readdir(directory, {
    withFileTypes: true,
    recursive: true,
  });
  for (const entry of entries) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile() && entry.name.endsWith('.lock')) {
      const { mtimeMs } = await stat(path).catch(() => ({ mtimeMs: 0 }));
      if (Date.now() - mtimeMs > STALE_LOCK_MS) {
        await rm(path, { force: true });
      }
    }
  }
}
