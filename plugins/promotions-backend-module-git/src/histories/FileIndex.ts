import {
  Cache,
  CommittedFile,
} from '@promotions/backstage-plugin-promotions-node/internal';
import {
  BLOB,
  catFile,
  isReadablePath,
  readObjects,
} from '../git/commitReader';
import { git, GitCall } from '../git/Git';
import { hasCommit } from '../git/history';

/** A path that is not read for this long is no longer looked up in advance. */
const PATH_TTL_MS = 24 * 3_600_000;
/** The targets of a branch report a commit within minutes, and never again. */
const COMMIT_TTL_MS = 10 * 60_000;
/** Maximum size of the files that one call reads in advance. */
const MAX_PREFETCH_BYTES = 8 * 1024 * 1024;
/** Memory of a path and its hash in a map. */
const PATH_BYTES = 100;

/** The file mode of a symbolic link. */
const SYMLINK = '120000';

/** Blob hashes by path. Null if the commit has no such file. */
type Hashes = Map<string, string | null>;

/** Keyed by branch and commit. */
const commits = new Cache<Hashes>({ ttlMs: COMMIT_TTL_MS });
/** The commit that was loaded last, keyed by branch. */
const lastCommits = new Cache<string>();
/** Keyed by hash. */
const blobs = new Cache<CommittedFile>();
/** When each path was last read, keyed by branch. */
const trackedPaths = new Cache<Map<string, number>>();

/**
 * Caches the files of one branch that are in use. Every target on a branch
 * reports each of its commits, so the first read of a commit loads the files of
 * all others with the same process.
 */
export class FileIndex {
  constructor(readonly key: string) {}

  /** Includes the paths in the next loads. */
  track(paths: string[]): void {
    const tracked = trackedPaths.get(this.key) ?? new Map<string, number>();
    paths.filter(isReadablePath).forEach(path => tracked.set(path, Date.now()));
    trackedPaths.set(this.key, tracked, tracked.size * PATH_BYTES);
  }

  /** Returns undefined unless the commit and all files are cached. */
  find(commit: string, paths: string[]) {
    const hashes = commits.get(`${this.key} ${commit}`);
    return hashes && filesOf(hashes, paths, blobs);
  }

  /** Returns undefined if the local repository does not have the commit. */
  async load(commit: string, paths: string[], call: GitCall) {
    const key = `${this.key} ${commit}`;
    const known = commits.get(key) ?? (await this.#findUnchanged(commit, call));
    if (!known && !(await hasCommit(commit, call))) {
      return undefined;
    }
    const hashes: Hashes = new Map(known);
    const own = new Set(paths.filter(isReadablePath));
    const tracked = trackedPaths.get(this.key) ?? new Map<string, number>();
    const expired = Date.now() - PATH_TTL_MS;
    tracked.forEach((at, path) => at < expired && tracked.delete(path));
    const others = [...tracked.keys()].filter(it => !hashes.has(it));
    const all = [...new Set([...own, ...others])];
    const names = [`${commit}^{commit}`, ...all.map(it => `${commit}:${it}`)];
    const [header, ...lines] = await catFile('--batch-check', names, call);
    if (!/^\w+ commit /.test(header)) {
      return undefined;
    }
    const files = new Map<string, CommittedFile>();
    const missing = new Set<string>();
    let bytes = 0;
    all.forEach((path, index) => {
      const [, hash, digits] = BLOB.exec(lines[index]) ?? [];
      const size = Number(digits);
      const cached = hash ? blobs.get(hash) : undefined;
      // Prefer the cached hash string. A new one is a slice of git's output, and would
      // keep all of that output in memory.
      hashes.set(path, cached?.hash ?? hash ?? null);
      if (cached) {
        files.set(hash, cached);
      } else if (hash && (own.has(path) || bytes + size < MAX_PREFETCH_BYTES)) {
        missing.add(hash);
        bytes += size;
      }
    });
    for (const file of await readObjects([...missing], call)) {
      if (file) {
        // The strings are slices of git's output. Copy them, so that the cache does not
        // keep all of that output in memory.
        const copy = structuredClone(file);
        blobs.set(copy.hash, copy, copy.text.length);
        files.set(file.hash, file);
      }
    }
    commits.set(key, hashes, hashes.size * PATH_BYTES);
    lastCommits.set(this.key, commit);
    return filesOf(hashes, paths, files);
  }

  /**
   * Returns the hashes that are the same as at the last commit, because git takes
   * a tenth of a second to look up a thousand paths. It compares hashes instead of
   * paths, because a path may be a symbolic link to a changed file.
   */
  async #findUnchanged(commit: string, call: GitCall) {
    const last = lastCommits.get(this.key);
    const hashes = last && commits.get(`${this.key} ${last}`);
    if (!hashes) {
      return undefined;
    }
    const { code, stdout } = await git(
      ['diff-tree', '-r', '--no-renames', '--end-of-options', last, commit],
      { ...call, answers: [128] },
    );
    const changes = [...stdout.matchAll(/^:(\d+ \d+) (\w+)/gm)];
    if (code !== 0 || changes.some(([, modes]) => modes.includes(SYMLINK))) {
      return undefined;
    }
    const replaced = new Set(changes.map(([, , hash]) => hash));
    const tracked = trackedPaths.get(this.key);
    return [...hashes].filter(
      ([path, hash]) => hash && !replaced.has(hash) && tracked?.has(path),
    );
  }
}

function filesOf(
  hashes: Hashes,
  paths: string[],
  contents: { get(hash: string): CommittedFile | undefined },
): Map<string, CommittedFile> | undefined {
  const files = new Map<string, CommittedFile>();
  for (const path of paths.filter(isReadablePath)) {
    const hash = hashes.get(path);
    const file = hash && contents.get(hash);
    if (file) {
      files.set(path, file);
    } else if (hash !== null) {
      return undefined;
    }
  }
  return files;
}
