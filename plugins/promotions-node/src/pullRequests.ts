import { recognizeAcrossCopies } from '@promotions/backstage-plugin-promotions-common/internal';
import { createExtensionPoint } from '@backstage/backend-plugin-api';
import { GrantedRepository, Outbound } from './outbound';

/**
 * A pull request or merge request.
 *
 * @public
 */
export interface PullRequest {
  /** The forge's global ID. */
  id: string;
  /** The number within its repository. */
  number: number;
  /** URL of its web page. */
  url: string;
  state: 'open' | 'merged' | 'closed';
  title: string;
  body: string;
  sourceBranch: string;
  targetBranch: string;
  /** Hash of its head commit. */
  head: string;
  /** The resulting commit on the target branch, once merged. */
  mergeCommit?: string;
  /** The forge's name for the user who merged it, if the response shows that. */
  mergedBy?: string;
  /** ISO 8601 time of the merge, if the response shows that. */
  mergedAt?: string;
  /** Set if it is a draft, which the forge does not merge. */
  draft?: boolean;
  /**
   * Whether it conflicts with its target branch, if the response shows that.
   * `checking`: the forge has no result yet. `suspected`: the forge does not
   * distinguish a conflict from a running check.
   */
  conflict?: 'confirmed' | 'suspected' | 'checking';
}

/** @public */
export interface NewPullRequest {
  sourceBranch: string;
  targetBranch: string;
  title: string;
  body: string;
  /**
   * Hashes of the commits that the promotion created. `open` may replace those
   * at the head of the source branch with signed copies.
   *
   * @internal
   */
  replaceableCommits?: string[];
}

/** @public */
export type MergeMethod = 'merge' | 'squash' | 'rebase';

/** @public */
export interface MergeRequest {
  number: number;
  method: MergeMethod;
  /** Merge only if this is still the head commit. */
  head: string;
  /**
   * Merge without the required reviews and without a merge queue, if the forge
   * lets the credentials do so. Checks must still pass. Without this, never
   * merge what the branch rules block, even if the credentials could.
   */
  bypass?: boolean;
  /**
   * The previous answer was `queued`. If the pull request has since been
   * removed from the queue, answer `impossible` instead of adding it again.
   */
  queued?: boolean;
  /** If false, the attempt must not change the source branch. */
  updateBranch?: boolean;
  /**
   * Returns the trailers of the promotion's commits, one per line, which the
   * message of a squash should end with. Fetches from the repository.
   *
   * @internal
   */
  readTrailers?(): Promise<string>;
}

/** @public */
export interface CloseRequest {
  number: number;
  /** Markdown comment that explains why it is closed. */
  comment: string;
}

/**
 * The outcome of a merge attempt. `waiting`: it may become mergeable later;
 * `impossible`: a retry cannot succeed.
 *
 * @public
 */
export type MergeAnswer =
  | { state: 'merged'; mergeCommit: string }
  | {
      state: 'impossible';
      message: string;
      /** Only the method was refused, so another one may succeed. */
      methodRefused?: boolean;
    }
  | {
      state: 'waiting';
      message: string;
      /** Suggested delay before the next attempt, if known. */
      retryAfterMs?: number;
      /** No user action is required, for example while checks are running. */
      unattended?: boolean;
      /**
       * The source branch must first be brought up to date with the target
       * branch. The step then calls `updateBranch`.
       */
      behind?: boolean;
      /** The pull request is in a merge queue or merge train. */
      queued?: boolean;
    };

/**
 * The context of a step's calls to the forge of one repository.
 *
 * @public
 */
export interface ForgeCall {
  /** The granted repository, with its credentials if any. */
  repository: GrantedRepository;
  /** Set `forge` on API requests, so that the repository's grant applies. */
  outbound: Pick<Outbound, 'fetch'>;
  signal: AbortSignal;
  /**
   * The calls of a rollback go first after a rate limit.
   *
   * @internal
   */
  isRollback?: boolean;
}

/**
 * Opens, finds and merges pull requests on one kind of forge. Used by the steps
 * `git-open-pr`, `git-wait-for-pr` and `git-merge-pr`.
 *
 * Thrown errors become step errors. Throw a `TerminalError` if a retry cannot
 * help, or a {@link ForgeBusyError} if the forge is rate limiting. Errors and
 * results must not contain credentials.
 *
 * A provider only translates. The steps choose the merge method, verify an
 * updated head, wait out outages, and delete the source branch with git.
 *
 * @public
 */
export interface PullRequestProvider {
  /** Such as `github`. */
  name: string;
  /**
   * Maximum number of characters in a description. The steps shorten longer
   * ones. Defaults to 65,536.
   */
  maxBodyLength?: number;
  /** Whether this provider handles the repository. Must not use the network. */
  handles(repositoryUrl: string): boolean;
  /**
   * Returns the pull requests between two branches in any state, newest first.
   */
  find(
    call: ForgeCall,
    branches: Pick<NewPullRequest, 'sourceBranch' | 'targetBranch'>,
  ): Promise<PullRequest[]>;
  open(call: ForgeCall, request: NewPullRequest): Promise<PullRequest>;
  get(call: ForgeCall, number: number): Promise<PullRequest>;
  merge(call: ForgeCall, request: MergeRequest): Promise<MergeAnswer>;
  /**
   * Closes an open pull request with a comment. Must be idempotent. Returns its
   * current state, which may be `merged`. If not implemented, obsolete pull
   * requests stay open.
   */
  close?(call: ForgeCall, request: CloseRequest): Promise<PullRequest>;
  /**
   * Returns the open pull requests into a branch, newest first; the newest 500
   * suffice. If not implemented, those of earlier promotions stay open.
   */
  findOpen?(call: ForgeCall, targetBranch: string): Promise<PullRequest[]>;
  /**
   * Updates the title and body. If not implemented, a pull request whose branch
   * is reused for another version keeps its old text.
   */
  edit?(
    call: ForgeCall,
    request: Pick<PullRequest, 'number' | 'title' | 'body'>,
  ): Promise<PullRequest>;
  /**
   * Marks a pull request as a draft, or as ready. Must be idempotent. If not
   * implemented, or after a `TerminalError`, only the description says that a
   * freeze or a closed window blocks the merge.
   */
  setDraft?(
    call: ForgeCall,
    request: { number: number; draft: boolean },
  ): Promise<PullRequest>;
  /**
   * Returns the methods that the repository and the branch's rules allow. If
   * not implemented, `merge` alone decides.
   */
  mergeMethods?(call: ForgeCall, targetBranch: string): Promise<MergeMethod[]>;
  /**
   * Returns the name of a branch, if it would reject an unsigned push with
   * these credentials. For the setup check.
   *
   * @param branch - defaults to the repository's default branch
   * @internal
   */
  branchRequiringSignatures?(
    call: ForgeCall,
    branch?: string,
  ): Promise<string | undefined>;
  /**
   * Merges the target branch into the source branch, or rebases the source
   * branch onto it, whichever the repository requires. May return before the
   * update is complete, and should do nothing if `head` is no longer the head
   * commit. After a `TerminalError`, or if not implemented, the step waits for
   * a user to update the branch.
   */
  updateBranch?(
    call: ForgeCall,
    request: Pick<MergeRequest, 'number' | 'head' | 'method'>,
  ): Promise<void>;
  /**
   * Adds labels by name, and keeps the existing ones. Must be idempotent. If
   * not implemented, documents with `labels` are rejected.
   */
  addLabels?(
    call: ForgeCall,
    request: { number: number; labels: string[] },
  ): Promise<void>;
  /**
   * Requests reviews from users, and from teams written as `org/team`, and
   * keeps the existing reviewers. Must be idempotent. A `TerminalError`, such
   * as for an unknown user, is shown as a warning. If not implemented,
   * documents with `reviewers` are rejected.
   */
  requestReviews?(
    call: ForgeCall,
    request: { number: number; reviewers: string[] },
  ): Promise<void>;
}

/**
 * Thrown when the forge is rate limiting requests.
 *
 * @public
 */
export class ForgeBusyError extends Error {
  static {
    recognizeAcrossCopies(this, 'ForgeBusyError');
  }

  /** @param retryAfterMs - delay before the next attempt */
  constructor(
    message: string,
    readonly retryAfterMs: number,
  ) {
    super(message);
    this.name = 'ForgeBusyError';
  }
}

/**
 * Extension point for pull request providers, registered by the git module.
 * Duplicate names fail at startup.
 *
 * @public
 */
export interface PullRequestsExtensionPoint {
  addProvider(...providers: PullRequestProvider[]): void;
}

/** @public */
export const pullRequestsExtensionPoint =
  createExtensionPoint<PullRequestsExtensionPoint>({
    id: 'promotions.pull-requests',
  });
