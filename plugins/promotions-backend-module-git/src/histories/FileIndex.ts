import { CommittedFile } from '@promotions/backstage-plugin-promotions-node/engine';
import { LRUCache } from 'lru-cache';
import {
  BLOB,
  catFile,
  isReadablePath,
  readObjects,
} from '../git/commitReader';
import { GitCall } from '../git/Git';

const MAX_PATHS = 50_000;
/** A path that is not read for this long is no longer looked up in advance. */
const PATH_TTL_MS = 24 * 3_600_000;
/** Maximum number of paths, summed over the cached commits of all branches. */
const MAX_ENTRIES = 200_000;
const MAX_CACHED_BYTES = 16 * 1024 * 1024;
/** Maximum size of the files that one call reads in advance. */
const MAX_PREFETCH_BYTES = MAX_CACHED_BYTES / 2;
/** Memory of a cache entry without its content. */
const ENTRY_OVERHEAD = 200;

/** Blob hashes by path. Null if the commit has no such file. */
type Hashes = Map<string, string | null>;

/** Keyed by branch and commit. */
const commits = new LRUCache<string, Hashes>({
  maxSize: MAX_ENTRIES,
  sizeCalculation: hashes => hashes.size + 1,
});
/** Keyed by hash. */
const blobs = new LRUCache<string, CommittedFile>({
  maxSize: MAX_CACHED_BYTES,
  sizeCalculation: ({ text }) => text.length + ENTRY_OVERHEAD,
});

/**
 * Caches the files of one branch that are in use. Every target on a branch
 * reports each of its commits, so the first read of a commit loads the files of
 * all others with the same process.
 */
export class FileIndex {
  readonly #paths = new LRUCache<string, string>({
    maxSize: MAX_PATHS,
    sizeCalculation: () => 1,
    ttl: PATH_TTL_MS,
  });

  constructor(readonly key: string) {}

  /** Includes the paths in the next loads. */
  track(paths: string[]): void {
    paths.filter(isReadablePath).forEach(path => this.#paths.set(path, path));
  }

  /** Returns undefined unless the commit and all files are cached. */
  find(commit: string, paths: string[]) {
    const hashes = commits.get(`${this.key} ${commit}`);
    return hashes && filesOf(hashes, paths, blobs);
  }

  /** Returns undefined if the local repository does not have the commit. */
  async load(commit: string, paths: string[], call: GitCall) {
    const key = `${this.key} ${commit}`;
    const hashes: Hashes = new Map(commits.get(key));
    const own = new Set(paths.filter(isReadablePath));
    const others = [...this.#paths.values()].filter(it => !hashes.has(it));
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
      // Commits share the cached string, where a new one would retain the output.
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
        // A slice would retain the whole output.
        const copy = structuredClone(file);
        blobs.set(copy.hash, copy);
        files.set(file.hash, file);
      }
    }
    commits.set(key, hashes);
    return filesOf(hashes, paths, files);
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
