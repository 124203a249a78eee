import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { BranchCopies, BranchCopy, seedClone } from './BranchCopies';
import { Access } from './environment';
import { checkOut, fetchClone, FetchResult } from './fetchClone';
import { fetchDefaultHistory, fetchRevision } from './fetchRevision';
import { isHashMismatchError, isNetworkError } from './remote';
import { withSizeLimit } from './size';
import { SpareCheckouts } from './SpareCheckouts';
import { NewState, WorkRepository } from './WorkRepository';

type Format = NonNullable<NewState['format']>;

interface ClonerOptions {
  access: Access;
  location: { workDir: string; path: string };
  state: Omit<NewState, 'format'>;
  size: Parameters<typeof withSizeLimit>[0] & { signal: AbortSignal };
  /** See `CloneOptions.branchKey`. */
  branchKey?: string;
  depth?: number;
  /** The previously cloned commit, when the clone is being recreated. */
  before?: string;
  copies?: BranchCopies;
  spares?: SpareCheckouts;
}

/** Fetches into a new repository. `tip` marks the result as cacheable. */
type Fetch<T> = (
  repository: WorkRepository,
  call: { copy?: BranchCopy; signal: AbortSignal },
) => Promise<T & { tip?: string }>;

/** Creates one clone within the size limit, from the caches where possible. */
export class Cloner {
  constructor(private readonly options: ClonerOptions) {}

  /**
   * @param branch - defaults to the repository's default branch
   * @param createRoot - creates the first commit if the branch is missing
   */
  branch(
    branch: string | undefined,
    createRoot?: (clone: WorkRepository, branch: string) => Promise<string>,
  ): Promise<FetchResult> {
    const { access, branchKey, depth, before, spares } = this.options;
    const ref = branch ? `refs/heads/${branch}` : 'HEAD';
    return this.#clone<FetchResult>(ref, async (repository, call) => {
      const fetchOnly = spares?.has(repository);
      const createBranch =
        createRoot && ((name: string) => createRoot(repository, name));
      const request = {
        branch,
        branchKey,
        depth,
        before,
        fetchOnly,
        createBranch,
      };
      const found = await fetchClone(repository, access, {
        ...request,
        ...call,
      });
      if (fetchOnly) {
        await spares?.take(repository);
      }
      await checkOut(repository, found, call.signal);
      return found;
    });
  }

  /** Checks out a commit or tag, without a branch. */
  async revision(name: {
    commit?: string;
    tag?: string;
  }): Promise<FetchResult> {
    const { access, depth, before, size, copies, spares } = this.options;
    const finish = async (repository: WorkRepository, signal: AbortSignal) => {
      const request = { ...name, depth, before, signal };
      const commit = await fetchRevision(repository, access, request);
      const found = { branch: '', commit, isPreviousCommit: commit === before };
      await spares?.take(repository);
      await checkOut(repository, found, signal);
      return found;
    };
    if (!copies || depth !== undefined) {
      return this.#clone('HEAD', (repository, { signal }) =>
        finish(repository, signal),
      );
    }
    // Two phases, because the cached copy must contain only the default branch.
    const { repository } = await this.#clone('HEAD', async (clone, call) => ({
      tip: await fetchDefaultHistory(clone, access, call),
    }));
    return withSizeLimit(size, signal => finish(repository, signal));
  }

  /**
   * Fetches only what the cached copy of `ref` lacks. If the copy is corrupt or
   * has a different history, fetches everything and replaces it.
   */
  #clone<T>(ref: string, fetch: Fetch<T>) {
    const { access, copies, depth, size } = this.options;
    const { signal } = size;
    const fromScratch = () =>
      cloneAnyFormat(format => this.#attempt(format, fetch));
    if (!copies || depth !== undefined) {
      return fromScratch();
    }
    const branch = { url: access.url, ref, signal };
    return copies.use(branch, async (directory, copy) => {
      const fromCopy =
        copy &&
        (await this.#attempt(copy.format, fetch, copy).catch(error => {
          const isFinal = isTerminal(error) && !isHashMismatchError(error);
          if (signal.aborted || isFinal || isNetworkError(error)) {
            throw error;
          }
          return undefined;
        }));
      const cloned = fromCopy ?? (await fromScratch());
      const { repository, tip } = cloned;
      if (tip) {
        const { gitDirectory, format } = repository;
        const found = { tip, format };
        await copies.save(directory, gitDirectory, found, fromCopy && copy);
      }
      return cloned;
    });
  }

  #attempt<T>(format: Format, fetch: Fetch<T>, copy?: BranchCopy) {
    const { location, state, size } = this.options;
    return withSizeLimit(size, async signal => {
      const repository = await WorkRepository.create(
        location,
        { ...state, format },
        { signal },
      );
      const { gitDirectory } = repository;
      try {
        if (copy) {
          await seedClone(copy, gitDirectory);
        }
        return { ...(await fetch(repository, { copy, signal })), repository };
      } catch (error) {
        // The caller may not be authorized to read the cached objects.
        await rm(join(gitDirectory, 'objects'), {
          recursive: true,
          force: true,
        });
        throw error;
      }
    });
  }
}

/** Tries SHA-1 first, then SHA-256. */
async function cloneAnyFormat<T>(
  clone: (format: Format) => Promise<T>,
): Promise<T> {
  return clone('sha1').catch(error => {
    if (isHashMismatchError(error)) {
      return clone('sha256');
    }
    throw error;
  });
}
