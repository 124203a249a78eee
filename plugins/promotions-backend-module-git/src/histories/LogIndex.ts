import {
  Cache,
  HistoryReader,
  LoggedCommit,
} from '@promotions/backstage-plugin-promotions-node/internal';

/** Maximum number of commits that are cached per branch. */
const MAX_COMMITS = 5_000;
/** Assumed memory of a commit, and of each of its paths. */
const COMMIT_BYTES = 400;
const PATH_BYTES = 100;

export type LogRange = Parameters<HistoryReader['log']>[0];

/** A logged commit with its first parent. */
export interface LogEntry extends LoggedCommit {
  parent: string;
}

/** Consecutive first-parent commits, oldest first, keyed by branch. */
const logs = new Cache<LogEntry[]>();

/**
 * Caches the newest first-parent commits of one branch. A poll lists them once,
 * and each stage on the branch then searches them without starting git.
 */
export class LogIndex {
  constructor(private readonly key: string) {}

  /** Adds the newest commits. They replace the cached ones unless they continue them. */
  add(newest: LogEntry[]): void {
    if (newest.length === 0) {
      return;
    }
    const cached = logs.get(this.key) ?? [];
    const end = countUpTo(cached, newest[0].parent) ?? 0;
    const log = [...cached.slice(0, end), ...newest].slice(-MAX_COMMITS);
    const paths = log.reduce((sum, it) => sum + it.paths.length, 0);
    logs.set(this.key, log, log.length * COMMIT_BYTES + paths * PATH_BYTES);
  }

  /** Like `HistoryReader.log`. Returns undefined unless the whole range is cached. */
  find({ after, to, paths = [], limit }: LogRange): LoggedCommit[] | undefined {
    const isSelected = (path: string) =>
      paths.length === 0 || paths.includes(path);
    return (after === undefined ? undefined : this.between(after, to))
      ?.filter(it => paths.length === 0 || it.paths.some(isSelected))
      .slice(-limit)
      .map(it => ({
        ...withoutParent(it),
        paths: it.paths.filter(isSelected),
      }));
  }

  /** Returns undefined unless the cached commits lead from `ancestor` to `commit`. */
  between(ancestor: string, commit: string): LogEntry[] | undefined {
    const log = logs.get(this.key) ?? [];
    const [start, end] = [ancestor, commit].map(it => countUpTo(log, it));
    return start !== undefined && end !== undefined && start <= end
      ? log.slice(start, end)
      : undefined;
  }
}

export function withoutParent({ parent, ...commit }: LogEntry): LoggedCommit {
  return commit;
}

/** Counts the entries that a commit contains, if it is in the log or its first parent. */
function countUpTo(log: LogEntry[], commit: string): number | undefined {
  for (let count = log.length; count > 0; count--) {
    if (log[count - 1].commit === commit) {
      return count;
    }
  }
  return log.at(0)?.parent === commit ? 0 : undefined;
}
