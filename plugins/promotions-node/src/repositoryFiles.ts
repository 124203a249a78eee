import { MergeBlocker } from '@promotions/backstage-plugin-promotions-common/internal';
import { Outbound } from './outbound';

/** A file at a commit. */
export interface CommittedFile {
  /** Hash of its contents. */
  hash: string;
  text: string;
}

/** Reads the commits of a local copy of a repository. */
export interface CommitReader {
  /** Returns, for each commit, those of the files that it has. */
  read(
    commits: string[],
    paths: string[],
  ): Promise<Array<Map<string, CommittedFile>>>;
  /** Lists the files that were added or modified between two commits. */
  changedPaths(from: string, to: string): Promise<string[]>;
}

/** A commit on the first-parent line of a branch. */
export interface LoggedCommit {
  commit: string;
  subject: string;
  author: string;
  committedAt: string;
  /** Number of the pull request that the subject names. */
  changeRequest?: string;
  /** The files that it changes. */
  paths: string[];
}

/** Also reads the history, which a clone may not have. */
export interface HistoryReader extends CommitReader {
  /** Whether the commit exists. Fetches it if necessary. */
  has(commit: string): Promise<boolean>;
  contains(commit: string, ancestor: string): Promise<boolean>;
  /** Lists the newest commits of a range that change the paths, oldest first. */
  log(range: {
    after?: string;
    to: string;
    paths?: string[];
    limit: number;
  }): Promise<LoggedCommit[]>;
  /** Fetches older commits of the branch, until it has the ancestor or reaches a limit. */
  deepen(head: string, ancestor: string): Promise<void>;
  /**
   * Returns the IDs of the promotions or tasks that a commit or its pull request
   * names as its writers. Anybody who can push can name one.
   */
  claimedWriters(commit: string): Promise<string[]>;
}

export interface RepositoryQuery {
  repository: string;
  outbound: Outbound;
  signal: AbortSignal;
}

export interface BranchQuery extends RepositoryQuery {
  branch: string;
  head: string;
}

/** The branches of a repository at one time. */
export interface Branches {
  heads: ReadonlyMap<string, string>;
  defaultBranch?: string;
}

/** Reads files from repositories. Errors have messages for users. */
export interface RepositoryFiles {
  /**
   * Lists the branches with one request, which concurrent callers share.
   *
   * @param query - without `fresh`, a recent result is reused
   */
  branches(query: RepositoryQuery & { fresh: boolean }): Promise<Branches>;
  /** Opens a cached copy that has at least this head of the branch. */
  open<T>(
    query: BranchQuery,
    read: (reader: HistoryReader) => Promise<T>,
  ): Promise<T>;
  /**
   * Returns a reader for commits that many callers read. `has`, and `read` of
   * one hash, start git once for all of them. `contains` and `log` start none for
   * commits that a log of the whole branch has listed. Other calls cost more than in `open`.
   * Cached reads check no access, so `head` must come from `branches`.
   */
  sharedReader(query: BranchQuery): HistoryReader;
  /** Lists the open pull requests into a branch that name a promotion or task. */
  openRequests(
    query: RepositoryQuery & { branch: string },
  ): Promise<Array<{ url: string; title: string; writer: string }>>;
}

/** The git module's extension of the stable commit history API. */
export interface WithFiles {
  files: RepositoryFiles;
}

/** The clone that a step is about to push. */
export interface PlannedPush {
  repository: string;
  /** The branch that was cloned. Empty for a commit or tag. */
  clonedBranch: string;
  /** The branch that it pushes to. */
  branch: string;
  /** The commit that was cloned. */
  base: string;
  head: string;
  reader: CommitReader;
  /** Returns `PlannedMerge.bases`, or none if no cloned commit changes the branch. */
  basesOn(branch: string): Promise<string[]>;
}

/** A commit whose changes are about to reach another branch. */
export interface PlannedMerge {
  /**
   * The merge bases, followed by the head of the target branch. Only that head
   * if the change replaces all files.
   */
  bases: string[];
  head: string;
  reader: CommitReader;
}

/** A change to an object outside git, as JSON. */
export interface PlannedUpdate {
  /** The object, for messages. */
  name: string;
  before?: unknown;
  after: unknown;
}

/** The part of a step context that is not in the stable API. */
export interface PushContext {
  /**
   * Records the version fields of a promotion, and checks that the push
   * overwrites no outside change and sets no other version. Absent in previews.
   *
   * @throws if the step must not push
   */
  beforePush?(push: PlannedPush): Promise<void>;
  /** Returns what blocks a merge right now. Absent in tasks and previews. */
  mergeBlockers?(): Promise<MergeBlocker[]>;
  /** Whether the stage's branch was last seen with the promoted versions. Absent in tasks and previews. */
  isInGit?(): Promise<boolean>;
  /** @throws if the change sets another version than the promoted one */
  beforeMerge?(merge: PlannedMerge): Promise<void>;
  /** @throws if the change sets another version than the promoted one */
  beforeUpdate?(update: PlannedUpdate): Promise<void>;
}
