import { ForgeCall } from './pullRequests';

/**
 * The result of a check, job or pipeline for a commit.
 *
 * @public
 */
export interface CommitStatus {
  name: string;
  /**
   * `skipped`: it did not pass, but the forge does not count it as a failure.
   */
  state: 'pending' | 'passed' | 'failed' | 'skipped';
  /** URL of its web page. */
  url?: string;
}

/** @public */
export interface CommitStatuses {
  /** Only the latest run of each check. */
  statuses: CommitStatus[];
  /**
   * A sentence that explains why the list may be incomplete, such as missing
   * permissions.
   */
  incomplete?: string;
}

/**
 * `canceled`: it was aborted or superseded before it had a result. `inactive`:
 * it succeeded, and another version has replaced it since.
 *
 * @public
 */
export type ForgeDeploymentState =
  'running' | 'success' | 'failure' | 'canceled' | 'inactive';

/**
 * A promotion, as reported to the repository of the promoted commit.
 *
 * @public
 */
export interface ForgeDeployment {
  /** Unique per deployment and stable across attempts. */
  key: string;
  environment: string;
  production: boolean;
  commit: string;
  /** The branch on which the commit was discovered, if known. */
  branch?: string;
  tag?: string;
  state: ForgeDeploymentState;
  /** One line of at most 140 characters. */
  description: string;
  /** URL of the promotion's page. */
  url: string;
  /** When the promotion started. The forge's deployment cannot be older. */
  startedAt: string;
}

/**
 * The deployments API of a forge. The backend decides what to report and when,
 * stores the IDs, and retries failures.
 *
 * @public
 */
export interface ForgeDeployments {
  /**
   * Returns the IDs of deployments that an attempt with a lost response may
   * have created, newest first. A forge that cannot store the key returns those
   * for the environment and commit that were created since `startedAt` and
   * never updated. The backend filters out known IDs.
   */
  find(call: ForgeCall, deployment: ForgeDeployment): Promise<string[]>;
  /**
   * Creates the deployment, and its environment if necessary. Followed by
   * `update`.
   */
  create(call: ForgeCall, deployment: ForgeDeployment): Promise<string>;
  /**
   * Sets the state. Does nothing if it is already set, the forge has no such
   * state, or the deployment was deleted.
   */
  update(
    call: ForgeCall,
    id: string,
    deployment: ForgeDeployment,
  ): Promise<void>;
}

/**
 * The subject of a webhook event. It only triggers a poll of the forge.
 *
 * @public
 */
export type ForgeEvent = {
  /** The repository's `https` URL. */
  repository: string;
  /** Other URLs under which documents or pull requests may name it. */
  aliases?: string[];
} & (
  | { kind: 'push' }
  | { kind: 'request'; number: number }
  | { kind: 'status'; commit: string }
);

/**
 * The features of a forge other than pull requests. Errors are handled as for
 * {@link PullRequestProvider}.
 *
 * @public
 */
export interface ForgeProvider {
  /** Such as `github`. */
  name: string;
  /** Whether this provider handles the repository. Must not use the network. */
  handles(repositoryUrl: string): boolean;
  /** For the condition source `commit-status`. `ref` is a commit, branch or tag. */
  statuses?(call: ForgeCall, ref: string): Promise<CommitStatuses>;
  deployments?: ForgeDeployments;
  webhooks?: {
    /** Topics of Backstage's events service. */
    topics: string[];
    /** Returns undefined for an irrelevant or unrecognized event. */
    read(event: {
      topic: string;
      eventPayload: unknown;
      metadata?: Record<string, string | string[] | undefined>;
    }): ForgeEvent | undefined;
  };
}
