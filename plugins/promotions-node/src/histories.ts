import { LoggerService } from '@backstage/backend-plugin-api';
import { Outbound } from './outbound';

/**
 * A query of a repository's history.
 *
 * @public
 */
export interface HistoryQuery {
  /** Repository URL as given by a step, without credentials. */
  repository: string;
  /** Full commit hash. */
  commit: string;
  /** Full hashes of the commits to search for. */
  among: string[];
  outbound: Outbound;
  signal: AbortSignal;
  logger: LoggerService;
}

/**
 * The commits to compare.
 *
 * @public
 */
export interface ComparisonQuery extends Omit<
  HistoryQuery,
  'commit' | 'among'
> {
  /** Full commit hash. */
  from: string;
  /** Full commit hash. */
  to: string;
  /** Maximum number of commits to return. */
  limit: number;
  /** Only return commits that match the `paths` of a git subscription. */
  paths?: string[];
}

/** @public */
export interface ComparedCommit {
  /** Full commit hash. */
  commit: string;
  /**
   * Parent hashes, first parent first. With `paths`, the nearest ancestors that
   * match.
   */
  parents: string[];
  subject: string;
  /** Subject and body, in full. */
  message: string;
  author: string;
  /** Commit time in ISO 8601. */
  at: string;
}

/**
 * The difference between two commits.
 *
 * @public
 */
export interface CommitComparison {
  /** `back`: `to` is an ancestor of `from`. */
  direction: 'forward' | 'back' | 'diverged';
  /**
   * The commits only in `to`, or only in `from` if the direction is `back`. In
   * topological order, newest first.
   */
  commits: ComparedCommit[];
  /** Number of commits omitted because of the limit. */
  more: number;
  /** Number of commits only in `from`, if the histories diverged. */
  lost: number;
  /** Number of commits omitted because they do not match `paths`. */
  otherCommits?: number;
}

/**
 * Queries the history of repositories. A controller reports the newest commit
 * that it deployed, which may be another commit on top of the promoted one.
 *
 * @public
 */
export interface CommitHistory {
  /**
   * Returns the commits of `among` that are `commit` or its ancestors. It may
   * omit an ancestor whose changes were undone.
   *
   * @throws any error; retried unless terminal
   */
  held(query: HistoryQuery): Promise<string[]>;
  /**
   * Compares two commits. Returns undefined if either does not exist.
   *
   * @throws any error; the message of a terminal error is shown to users
   */
  compare?(query: ComparisonQuery): Promise<CommitComparison | undefined>;
  /**
   * Returns a commit's metadata, or undefined if it does not exist.
   *
   * @throws any error; the message of a terminal error is shown to users
   */
  describe?(
    query: Omit<HistoryQuery, 'among'>,
  ): Promise<Pick<ComparedCommit, 'subject' | 'author' | 'at'> | undefined>;
}
