import { Cache } from '@promotions/backstage-plugin-promotions-node/engine';
import { Store } from '../../database/Store';
import { VersionFiles } from '../../execution/desiredState/DesiredStateObserver';
import { StageReader } from '../../execution/desiredState/StageReader';
import { resultWithin } from '../../lib/timeout';

/**
 * How long the reports of one commit wait for git, in total. After that, every
 * target of the branch needs a snapshot.
 */
const MAX_WAIT_MS = 2_000;
/** The targets of a branch report a commit within minutes, and never again. */
const LOOKUP_TTL_MS = 10 * 60_000;
/** Estimated memory of a path and its hash. */
const PATH_BYTES = 100;

/** The version files of a target. */
export interface TargetFiles extends VersionFiles {
  pipelineId: string;
  stage: string;
}

interface Lookup {
  paths: Set<string>;
  /** By path. Undefined if git could not be read. */
  hashes: Promise<Map<string, string> | undefined>;
  deadline: number;
}

/** Reads the version files of all targets of a branch once per commit. */
export class CommitFiles {
  readonly #lookups = new Cache<Lookup>({ ttlMs: LOOKUP_TTL_MS });

  /** @param targets - lists the targets that may report a commit */
  constructor(
    private readonly store: Pick<Store, 'readWatched'>,
    private readonly reader: Pick<StageReader, 'files' | 'query'>,
    private readonly targets: () => TargetFiles[],
  ) {}

  /** Whether the commit has the same files. False if that is not known in time. */
  async areUnchanged(target: TargetFiles, commit: string): Promise<boolean> {
    const { paths, hashes, deadline } = this.#lookup(target, commit);
    const waitMs = Math.max(0, deadline - Date.now());
    const found = await resultWithin(waitMs, hashes);
    return [...target.hashes].every(
      ([path, hash]) => found && paths.has(path) && found.get(path) === hash,
    );
  }

  #lookup(target: TargetFiles, commit: string): Lookup {
    const { repository, branch } = target;
    const key = `${repository} ${branch} ${commit}`;
    let lookup = this.#lookups.get(key);
    if (!lookup) {
      const paths = this.targets()
        .filter(it => it.repository === repository && it.branch === branch)
        .flatMap(({ hashes }) => [...hashes.keys()]);
      lookup = {
        paths: new Set(paths),
        // The search that follows reports the error.
        hashes: this.#read(target, commit, paths).catch(() => undefined),
        deadline: Date.now() + MAX_WAIT_MS,
      };
      this.#lookups.set(key, lookup, paths.length * PATH_BYTES);
    }
    return lookup;
  }

  /** Uses the grant of one target. The others only compare hashes that they have read. */
  async #read(target: TargetFiles, commit: string, paths: string[]) {
    const { files } = this.reader;
    const pipeline = await this.store.readWatched(target.pipelineId);
    if (!files || !pipeline) {
      return undefined;
    }
    return this.reader.query(pipeline, target, async query => {
      const { branch } = target;
      const [read] = await files
        .sharedReader({ ...query, branch, head: commit })
        .read([commit], paths);
      return new Map([...read].map(([path, { hash }]) => [path, hash]));
    });
  }
}
