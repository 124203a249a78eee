import { ForgeCall } from './pullRequests';

/**
 * What a check, a job or a pipeline says of a commit.
 *
 * @public
 */
export interface CommitStatus {
  name: string;
  /** `skipped`: it has not passed, and the forge does not hold that against the commit. */
  state: 'pending' | 'passed' | 'failed' | 'skipped';
  /** Of its page for people. */
  url?: string;
}

/** @public */
export interface CommitStatuses {
  /** Of what ran more than once, the latest. */
  statuses: CommitStatus[];
  /** Why there may be more, as a sentence: the credentials cannot read all. */
  incomplete?: string;
}

/**
 * `canceled`: it was aborted or superseded before it had a result. `inactive`:
 * it succeeded, and another version has replaced it since.
 *
 * @public
 */
export type ForgeDeploymentState =
  | 'running'
  | 'success'
  | 'failure'
  | 'canceled'
  | 'inactive';

/**
 * A promotion, as the repository of the promoted commit shows it.
 *
 * @public
 */
export interface ForgeDeployment {
  /** The same at every attempt, and that of no other deployment. */
  key: string;
  environment: string;
  production: boolean;
  commit: string;
  /** Where the commit was found, if that is known. */
  branch?: string;
  tag?: string;
  state: ForgeDeploymentState;
  /** One line of at most 140 characters. */
  description: string;
  /** Of the page of the promotion. */
  url: string;
  /** When the promotion started: the forge has heard of it no earlier. */
  startedAt: string;
}

/**
 * The deployments of a forge. The backend decides what is told and when,
 * remembers the ids, and repeats what fails.
 *
 * @public
 */
export interface ForgeDeployments {
  /**
   * Ids of those that an attempt whose answer was lost may have created, newest
   * first. A forge that cannot store the key gives those of the environment and
   * commit since `startedAt` that are still as `create` left them; the backend
   * leaves out the ids that it knows.
   */
  find(call: ForgeCall, deployment: ForgeDeployment): Promise<string[]>;
  /** Creates it, and its environment if that is missing. `update` follows. */
  create(call: ForgeCall, deployment: ForgeDeployment): Promise<string>;
  /**
   * Brings it into the state. Changes nothing if it is there already, if the
   * forge has no such state, or if somebody has deleted the deployment.
   */
  update(
    call: ForgeCall,
    id: string,
    deployment: ForgeDeployment,
  ): Promise<void>;
}

/**
 * What a webhook is about. It is only a reason to ask the forge.
 *
 * @public
 */
export type ForgeNews = {
  /** Its `https` address. */
  repository: string;
} & (
  | { kind: 'push' }
  | { kind: 'request'; number: number }
  | { kind: 'status'; commit: string }
);

/**
 * What a kind of forge offers besides pull requests. It throws as a
 * {@link PullRequestProvider} does.
 *
 * @public
 */
export interface ForgeProvider {
  /** Such as `github`. */
  name: string;
  /** Whether it speaks for the repository; asked without the network. */
  handles(repositoryUrl: string): boolean;
  /** For the condition source `commit-status`. `ref` is a commit, branch or tag. */
  statuses?(call: ForgeCall, ref: string): Promise<CommitStatuses>;
  deployments?: ForgeDeployments;
  webhooks?: {
    /** Of Backstage's events service. */
    topics: string[];
    /** Nothing for an event that is of no interest, or not understood. */
    read(event: {
      topic: string;
      eventPayload: unknown;
      metadata?: Record<string, string | string[] | undefined>;
    }): ForgeNews | undefined;
  };
}
