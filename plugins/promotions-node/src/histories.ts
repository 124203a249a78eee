import { LoggerService } from '@backstage/backend-plugin-api';
import { Outbound } from './outbound';

/** What is asked about a repository. @public */
export interface HistoryQuery {
  /** As a step has named it, without credentials. */
  repository: string;
  /** Whole hash. */
  commit: string;
  /** Whole hashes. */
  among: string[];
  outbound: Outbound;
  signal: AbortSignal;
  logger: LoggerService;
}

/** Which commits are compared. @public */
export interface ComparisonQuery
  extends Omit<HistoryQuery, 'commit' | 'among'> {
  /** Whole hash. */
  from: string;
  /** Whole hash. */
  to: string;
  /** How many commits are wanted at the most. */
  limit: number;
}

/** @public */
export interface ComparedCommit {
  /** Whole hash. */
  commit: string;
  /** Hashes, that of the branch which it was merged into first. */
  parents: string[];
  subject: string;
  /** Subject and body, in full. */
  message: string;
  author: string;
  /** ISO 8601: when it was committed. */
  at: string;
}

/** What lies between two commits. @public */
export interface CommitComparison {
  /** `back`: all of `to` is in `from`. */
  direction: 'forward' | 'back' | 'diverged';
  /**
   * What only `to` has, or, where it goes back, only `from`; the newest, and none
   * before those that follow it.
   */
  commits: ComparedCommit[];
  /** How many more there are. */
  more: number;
  /** How many only `from` has, where they diverged. */
  lost: number;
}

/**
 * Knows the history of repositories. Who deploys a repository reports its newest
 * commit, which may be that of somebody else on top of what was promoted.
 *
 * @public
 */
export interface CommitHistory {
  /**
   * Those of the commits that the history of the commit holds, itself included.
   *
   * @throws any error: it is asked again, unless terminal
   */
  held(query: HistoryQuery): Promise<string[]>;
  /**
   * What lies between two commits; undefined where the repository does not have
   * both.
   *
   * @throws any error; the message of a terminal one is for people
   */
  compare?(query: ComparisonQuery): Promise<CommitComparison | undefined>;
  /**
   * One commit; undefined where the repository does not have it.
   *
   * @throws any error; the message of a terminal one is for people
   */
  describe?(
    query: Omit<HistoryQuery, 'among'>,
  ): Promise<Pick<ComparedCommit, 'subject' | 'author' | 'at'> | undefined>;
}
